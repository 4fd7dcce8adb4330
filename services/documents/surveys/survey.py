"""The survey pipeline: decode, parse and validate a file, and build its report."""

from __future__ import annotations

import re
from typing import Any, Protocol

from services.documents.surveys import geojson, gmi, kof, sosi
from services.documents.surveys.checks import Expected, check, count_objects
from services.documents.surveys.objects import table
from services.documents.surveys.reading import Reading
from services.documents.surveys.shapes import shapes_of
from services.documents.surveys.systems import UTM, name_of, to_degrees
from services.documents.surveys.text import decode, load_character_sets


class Parser(Protocol):
    """The interface of a survey format's parser module."""

    def recognises(self, text: str) -> bool:
        """Return whether the text, which may be only the start of a file, is in this format."""

    def read(self, text: str, reading: Reading) -> None:
        """Add the file's objects and syntax faults to `reading`. Never raises on bad input."""


READERS: dict[str, Parser] = {"sosi": sosi, "kof": kof, "gmi": gmi, "geojson": geojson}
"""The survey parsers, keyed by format name in `kinds.yaml`."""
MAX_BYTES = 32 * 1024 * 1024
"""The size above which a survey is stored but not parsed. 50,000 objects take 10 to 25 MiB."""
_BINARY = re.compile(r"[\x00-\x08\x0e-\x19\x1b-\x1d\x1f]")


def load() -> None:
    """Preload the codecs, tables and projections that the sandboxed process could not read from
    disk.
    """
    load_character_sets()
    table()
    to_degrees(UTM + 32, ([0.0], [0.0]))


def recognises(head: bytes, format: str) -> bool:
    """Return whether a file that begins with these bytes is text in the given format."""
    text = decode(head, Reading())
    is_markup = text.lstrip().startswith("<")
    return not is_markup and not _BINARY.search(text) and READERS[format].recognises(text)


def read_survey(content: bytes, format: str, expected: Expected) -> dict[str, Any]:
    """Parse and check the file; the result has the shape of `SurveyReport` in the contract."""
    reading, system = Reading(), None
    if len(content) > MAX_BYTES:
        reading.add_fault("too_large", most=MAX_BYTES)
    else:
        READERS[format].read(decode(content, reading), reading)
        system = check(reading, expected)
    named, target = reading.coordinate_system, expected.coordinate_system
    shapes, is_partial = shapes_of(reading, system, target) if system else ([], False)
    return {
        "survey": {
            "ok": all(fault.severity == "notice" for fault in reading.faults),
            "coordinate_system": name_of(named) if named else None,
            "checked_in": name_of(target) if system else None,
            "points": len(reading.every_point()),
            "lines": len(reading.lines),
            "objects": count_objects(reading),
            "faults": [vars(fault) for fault in reading.ordered_faults()],
            "map_is_partial": is_partial,
        },
        "shapes": shapes,
    }
