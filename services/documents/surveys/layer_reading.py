"""What a map layer needs of each object in a file, whatever the format."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any, NamedTuple

from services.documents.contract.operations.map_layers import LayerFault
from services.documents.surveys.arcs import path_of
from services.documents.surveys.checks import printable
from services.documents.surveys.objects import CODE_FIELDS, OTHER, kind_of
from services.documents.surveys.pipes import dimension_of, service_of, services_in, spellings
from services.documents.surveys.reading import Line, Reading, is_partial
from services.documents.surveys.rings import Ring

LONGEST_TEXT = 100
NAMES = ("NAVN", "NAMN", "NAME", "OMRÅDENAVN", "OMRADENAVN")
NETWORKS = {"water": "water", "foul": "sewage", "storm": "stormwater", "combined": "combined"}
"""The `PipeNetwork` of each service in pipes.yaml."""
_SHAPEFILE_NAME_BYTES = 10
_NO_VALUE = re.compile(r"|0|-[19]+|\*|nan")
"""What programs write in an empty field, such as -1 or -9999."""
_DIMENSIONS = ("outer_dimension_fields", "dimension_fields", "inner_dimension_fields")
_TWO_SIZES = re.compile(r"\d{3} ?[x×/] ?\d{3}", re.IGNORECASE)
"""A culvert or an egg-shaped sewer, which has no one diameter."""
_ANY_PIPE = ("ledning", "va_ledning", "valedning", "hovedledning", "stikkledning", "rør", "linje")
"""Codes that say nothing of the network. An unknown one, such as `GASS`, is another network."""


class Unusable(Exception):
    """The file cannot be imported."""

    def __init__(self, fault: LayerFault, **facts: Any) -> None:
        super().__init__(fault)
        self.fault, self.facts = fault, facts


class Table(NamedTuple):
    """A Shapefile or a table of a GeoPackage, and what the file says that it holds."""

    name: str
    objects: int
    geometries: int
    """The number of objects whose geometry is not null."""
    system: str
    """The coordinate system's definition or code, as written. Empty if there is none."""
    encoding: str | None = None
    """The content of a Shapefile's `.cpg`. None for a GeoPackage, which is always UTF-8."""


class Feature(NamedTuple):
    """One object of the file. A polygon is the lines of its outline and its holes."""

    line: int
    paths: list[Ring]
    polygons: list[list[Ring]]
    facts: dict[str, str]
    table: Table | None = None


@dataclass
class LayerContent(Reading):
    """A reading that retains only what a layer needs of each object, to save memory."""

    outlines_only: bool = True
    features: list[Feature] = field(default_factory=list)
    boundaries: set[int] = field(default_factory=set)
    """The line numbers of SOSI curves that are part of a surface or a route."""
    bounding_pipes: set[int] = field(default_factory=set)
    """Those that bound a surface, but are pipes themselves."""
    curve_facts: dict[int, dict[str, str]] = field(default_factory=dict)
    """What each SOSI curve says of itself, by line number."""

    def add_fault(self, code: str, line: int | None = None, **facts: Any) -> None:
        """Record a fault with the number of objects before it, which locates it in a long line."""
        super().add_fault(code, line, objects=len(self.features), **facts)

    def end_object(
        self, attributes: Mapping[str, Any], kind: str = "", collection: str = ""
    ) -> None:
        """Take over the geometry that the parser has just added."""
        lines: list[Line] = self.surfaces[0].boundary if self.surfaces else self.lines
        facts = facts_of(attributes, collection)
        if self.surfaces:
            self.boundaries.update(each.line for each in lines)
        elif kind and lines:
            self.curve_facts[lines[0].line] = facts
        if self.surfaces and kind == "FLATE":
            pipes = (
                x for x in lines if services_in(x.code) or kind_of(x.code, is_line=True) != OTHER
            )
            self.bounding_pipes.update(each.line for each in pipes)
        line = self.surfaces[0].line if self.surfaces else lines[0].line if lines else 0
        if self.surfaces and kind == "TRASE":
            for each in lines:
                own = _along_route(self.curve_facts[each.line], facts)
                self.features.append(Feature(line, *_shapes([each], kind), own))
        else:
            self.features.append(Feature(line, *_shapes(lines, kind), facts))
        self.lines, self.points, self.surfaces = [], [], []

    def end_collection(self, members: Mapping[str, Any]) -> None:
        """Raise Unusable for other kinds of JSON, and for one page of a larger result."""
        if members.get("type") == "Topology":
            raise Unusable("other_format", name="TopoJSON")
        if str(members.get("geometryType")).startswith("esri"):
            raise Unusable("other_format", name="Esri JSON")
        if is_partial(members):
            raise Unusable("incomplete", objects=members["features"])


def _shapes(lines: list[Line], kind: str) -> tuple[list[Ring], list[list[Ring]]]:
    """Return the open paths and the polygons of an object."""
    paths, polygons = list[Ring](), list[list[Ring]]()
    for each in lines:
        is_ring = kind == "FLATE" or each.ring is not None
        if is_ring and (each.ring == 0 or not polygons):
            polygons.append([])
        if len(path := [(at.east, at.north) for at in path_of(each)]) > 1:
            (polygons[-1] if is_ring else paths).append(path)
    return paths, polygons


def _along_route(curve: dict[str, str], route: dict[str, str]) -> dict[str, str]:
    """Prefer the curve's facts, unless only the route names a network."""
    is_route_first = curve["network"] == "other" != route["network"]
    first, second = (route, curve) if is_route_first else (curve, route)
    return {key: value or second[key] for key, value in first.items()}


@lru_cache(maxsize=4096)
def known_attribute(name: str) -> str:
    """Return the attribute that a name denotes, also when a Shapefile has cut it; else empty."""
    keys = (*_DIMENSIONS, "material_fields")
    known = [*NAMES, *CODE_FIELDS, *(each for key in keys for each in spellings()[key])]
    letters = "".join(filter(str.isalpha, name.upper()))
    may_be_cut = _SHAPEFILE_NAME_BYTES in (len(name), len(name.encode(errors="replace")))
    cut = (each for each in known if may_be_cut and len(letters) > 7 and each.startswith(letters))
    return next((each for each in known if each.replace("_", "") == letters), next(cut, ""))


def facts_of(attributes: Mapping[str, Any], collection: str) -> dict[str, str]:
    """Return an object's name, network, dimension and material. Equal results are shared."""
    given = (
        (known, value.strip() if isinstance(value, str) else str(value).removesuffix(".0"))
        for name, value in attributes.items()
        if (known := known_attribute(name)) and isinstance(value, str | float | int)
    )
    return _facts(tuple(each for each in given if not _NO_VALUE.fullmatch(each[1])), collection)


@lru_cache(maxsize=65_536)
def _facts(attributes: tuple[tuple[str, str], ...], collection: str) -> dict[str, str]:
    given, fields = dict(reversed(attributes)), spellings()

    def first(*names: str) -> str:
        return next(filter(None, map(given.get, names)), "")

    name, codes = first(*NAMES), [given[each] for each in CODE_FIELDS if each in given]
    if kind_of(name, is_line=True) != OTHER:  # a name such as Vassbakken is no code
        codes.append(name)
    written = first(*(name for key in _DIMENSIONS for name in fields[key]))
    texts = {
        "name": name or first(*CODE_FIELDS) or collection,
        "dimension": str(
            written
            if _TWO_SIZES.search(written)
            else dimension_of(" ".join(filter(services_in, codes)), given).value or written
        ),
        "material": first(*fields["material_fields"]),
    }
    is_coded = any(each.lower() not in _ANY_PIPE for each in codes)
    services = map(service_of, codes if is_coded else [collection])
    shown = {key: printable(text, LONGEST_TEXT)[:LONGEST_TEXT] for key, text in texts.items()}
    return {**shown, "network": NETWORKS.get(next(filter(None, services), ""), "other")}
