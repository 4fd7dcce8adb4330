"""A sample CAD drawing in the widely supported AutoCAD R12 DXF format."""

from __future__ import annotations


def dxf_pipe() -> bytes:
    """Return a DXF of one labelled pipe that spans 100 by 50 metres in UTM zone 32."""
    east, north = 297000.0, 6700000.0
    pipe = [(0, "LINE"), (8, "VL"), (10, east), (20, north), (11, east + 100), (21, north + 50)]
    name = [(0, "TEXT"), (8, "VL"), (10, east + 9), (20, north + 30), (40, 2.0), (1, "VL 160")]
    entities = [(0, "SECTION"), (2, "ENTITIES"), *pipe, *name, (0, "ENDSEC"), (0, "EOF")]
    return "".join(f"{code:3}\n{value}\n" for code, value in entities).encode()
