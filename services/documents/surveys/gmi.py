"""GMI (`.gmi`), Gemini's text format: sections in brackets, each with numbered objects.

There is no published specification. `[P_]`, `[L_]` and `[Y_]` name the fields of points, lines and
polygons; `[+P_]`, `[+L_]` and `[+Y_]` hold them. Labels (`T`) and terrain meshes (`N`) are
skipped. Coordinates are in metres, east first.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from services.documents.surveys.objects import code_among
from services.documents.surveys.reading import Form, Line, Point, Reading, number
from services.documents.surveys.systems import from_free_text, height_datum_of, of_epsg
from services.documents.surveys.text import lines_of

_START, _END = "[GMIFILE_ASCII]", "[END]"
_DIMENSIONS = {"/XYZ": 3, "/XYH": 2, "/XY": 2}
"""Values per coordinate line for each marker. `/XYH` gives one height for the whole object."""
_PROPERTIES = ("/", "_", "GUID")
_OBJECT_SECTIONS = ("[+P_]", "[+L_]", "[+Y_]")


@dataclass(slots=True)
class _Object:
    line: int
    is_closed: bool
    code: str = ""
    dimensions: int = 0
    """The number of values on each following coordinate line, or 0 if none is expected."""
    height: float | None = None
    points: list[Point] = field(default_factory=list)
    attributes: dict[str, str] = field(default_factory=dict)


@dataclass
class _GmiFile:
    reading: Reading
    section: str = ""
    header: dict[str, str] = field(default_factory=dict)
    fields: dict[str, list[str]] = field(default_factory=dict)
    """Field names by the section that holds the objects."""
    current: _Object | None = None

    def take(self, at: int, line: str) -> None:
        """Consume the next non-empty line."""
        if line[0] in "[:":
            self.close_object()
            if line[0] == "[":
                self.section = line
            elif self.section in _OBJECT_SECTIONS:
                self.current = _Object(at, is_closed=self.section == "[+Y_]")
        elif self.current and self.current.dimensions and not line.startswith(_PROPERTIES):
            self._take_point(self.current, at, line)
        else:
            name, *value = line.split(maxsplit=1)
            self._take_property(name, "".join(value))

    def close_object(self) -> None:
        """Add the current object to the parse result, or report `no_coordinates` if it has none."""
        done, self.current = self.current, None
        if done is None:
            return
        attributes = self.reading.kept(done.attributes)
        if not done.points:
            self.reading.add_fault("no_coordinates", done.line)
        elif self.section == "[+P_]":
            self.reading.points += [
                point._replace(code=done.code, attributes=attributes) for point in done.points
            ]
        else:
            form: Form = "closed" if done.is_closed else "open"
            self.reading.lines.append(
                Line(done.line, done.code, done.points, form, attributes=attributes)
            )

    def _take_property(self, name: str, value: str) -> None:
        if self.current is not None:
            self._take_object_property(self.current, name, value)
        elif name == "_FIELDNAMES":
            names = [each.strip(" .").upper() for each in value.split(";")]
            self.fields[self.section.replace("[", "[+")] = names
        elif name.startswith("COSYS"):
            self.header[name] = value

    def _take_object_property(self, current: _Object, name: str, value: str) -> None:
        if name == "_FIELDVALUES":  # never quoted: a value may hold a lone inch mark
            names, values = self.fields.get(self.section, []), map(str.strip, value.split(";"))
            given = {name: value for name, value in zip(names, values, strict=False) if value}
            current.code = code_among(given)
            current.attributes |= given
        elif name == "GUID":
            current.attributes[name] = value
        elif name.startswith("/"):
            current.dimensions = _DIMENSIONS.get(name, 0)
            current.height = number(value) if name == "/XYH" else None

    def _take_point(self, current: _Object, at: int, line: str) -> None:
        words = line.split()[: current.dimensions]  # Gemini may add flags after the numbers
        values = [value for value in map(number, words) if value is not None]
        if len(values) < max(2, len(words)):
            self.reading.add_fault("bad_number", at)
            return
        height = values[2] if len(values) == 3 else current.height
        current.points.append(Point(at, values[0], values[1], height))


def recognises(text: str) -> bool:
    """Return whether the text begins with the GMI signature."""
    return text.lstrip().startswith(_START)


def read(text: str, reading: Reading) -> None:
    """Parse points, lines and polygons. Reports the fault `cut_off` if `[END]` is missing."""
    file, lines = _GmiFile(reading), lines_of(text, reading)
    for at, raw in enumerate(lines, start=1):
        if line := raw.strip():
            file.take(at, line)
    file.close_object()
    if file.section != _END:
        reading.add_fault("cut_off", len(lines))
    heights = [f"EPSG {file.header.get(name, '')}" for name in ("COSYSVER_EPSG", "COSYS_EPSG")]
    reading.height_datum = height_datum_of(" ".join([*file.header.values(), *heights]))
    code, words = file.header.get("COSYS_EPSG", "").lstrip("0"), file.header.get("COSYS", "")
    if code or words:
        reading.name_system(code or words, of_epsg(code) if code else from_free_text(words), 1)
