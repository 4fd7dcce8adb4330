"""Compare the surveyed pipes' dimensions and materials with the permit, service by service."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from services.documents.surveys import pipes
from services.documents.surveys.compare_places import Finding, Surveyed, not_comparable

_MAX_VALUES = 20
_Row = Mapping[str, Any]
"""The fields of `PermittedPipe` in the contract of the cases service."""


class _Pipe(NamedTuple):
    service: str | None
    stated: dict[str, pipes.Stated]
    """The dimension and the material."""
    source: Finding


def compare_pipes(
    aspect: str, permit: Mapping[str, Any], objects: Sequence[Surveyed]
) -> list[Finding]:
    """Compare the `dimension` or the `material` of every pipe."""
    rows: list[_Row] = permit["pipes"]
    if not any(row[aspect] for row in rows):
        return [not_comparable("not_in_permit")]
    services = list(dict.fromkeys(row["service"] for row in rows))
    laid = [_pipe(each, services) for each in objects if each.is_pipe]
    if not laid:
        return [not_comparable("not_surveyed")]
    if permit["largest_only"]:
        findings = [_largest(rows, laid) if aspect == "dimension" else _each(aspect, rows, laid)]
    else:
        findings = _by_service(aspect, rows, laid)
    found = dict.fromkeys(pipe.service for pipe in laid)
    if None not in found:
        findings += [not_comparable("not_surveyed", service=s) for s in services if s not in found]
    if aspect == "dimension":  # a pipe that the permit lacks is reported once
        findings += [_not_permitted(s, laid) for s in found if s and s not in services]
    return findings or [not_comparable("not_surveyed")]


def _pipe(each: Surveyed, services: Sequence[str | None]) -> _Pipe:
    code, attributes = each.object.code, each.object.attributes
    service = None if services == [None] else pipes.service_of(code)
    stated = {
        "dimension": pipes.dimension_of(code, attributes),
        "material": pipes.material_of(code, attributes),
    }
    return _Pipe(service or (services[0] if len(services) == 1 else None), stated, each.source)


def _by_service(aspect: str, rows: Sequence[_Row], laid: Sequence[_Pipe]) -> list[Finding]:
    findings = []
    for service in dict.fromkeys(pipe.service for pipe in laid):
        own = [pipe for pipe in laid if pipe.service == service]
        if listed := [row for row in rows if row["service"] == service]:
            findings.append({**_each(aspect, listed, own), "service": service})
        elif service is None:
            finding = _each(aspect, rows, own, is_complete=False)
            is_open = finding["outcome"] == "match"
            findings.append(finding | not_comparable("service_unknown") if is_open else finding)
    return findings


def _each(
    aspect: str, rows: Sequence[_Row], laid: Sequence[_Pipe], *, is_complete: bool = True
) -> Finding:
    """Check that each pipe has a permitted value and, if `is_complete`, that each value is used."""
    values = _values(aspect, rows, laid)
    is_open = not all(_is_specific(aspect, row[aspect]) for row in rows)
    for pipe in laid:
        value = pipe.stated[aspect].value
        if value and value not in _allowed(aspect, rows, pipe):
            if is_open:
                return not_comparable("not_in_permit", **values)
            return {"outcome": "difference", **values, **pipe.source}
    if gap := _gap(aspect, laid):
        return values | gap
    if is_open:
        return not_comparable("not_in_permit", **values)
    is_unused = is_complete and set(values["permitted"]) - set(values["surveyed"])
    return {"outcome": "difference" if is_unused else "match", **values}


def _is_specific(aspect: str, value: Any) -> bool:
    """Return whether a permitted value can be compared, which the material `other` cannot."""
    return value in pipes.spellings()["materials"] if aspect == "material" else bool(value)


def _allowed(aspect: str, rows: Sequence[_Row], pipe: _Pipe) -> list[Any]:
    """Return the permitted values; for a material, those of the rows with the pipe's dimension."""
    same = [row for row in rows if row["dimension"] == pipe.stated["dimension"].value]
    return [row[aspect] for row in (same if same and aspect == "material" else rows)]


def _largest(rows: Sequence[_Row], laid: Sequence[_Pipe]) -> Finding:
    permitted = rows[0]["dimension"]
    largest = max(laid, key=lambda pipe: int(pipe.stated["dimension"].value or 0))
    size = int(largest.stated["dimension"].value or 0)
    values = {"permitted": [permitted], "surveyed": [size] if size else []}
    if size <= permitted and (gap := _gap("dimension", laid)):
        return values | gap
    if size == permitted:
        return {"outcome": "match", **values}
    return {"outcome": "difference", **values, **largest.source}


def _not_permitted(service: str, laid: Sequence[_Pipe]) -> Finding:
    own = [pipe for pipe in laid if pipe.service == service]
    facts = {"service": service, **_values("dimension", [], own), **own[0].source}
    return {"outcome": "difference", "reason": "not_permitted", **facts}


def _gap(aspect: str, laid: Sequence[_Pipe]) -> Finding | None:
    """Return the finding for the first pipe that has no usable value."""
    for pipe in laid:
        stated = pipe.stated[aspect]
        if stated.value is None:
            written = {"surveyed": [stated.written]} if stated.written else {}
            return not_comparable(stated.gap, **written, **pipe.source)
    return None


def _values(aspect: str, rows: Sequence[_Row], laid: Sequence[_Pipe]) -> Finding:
    return {
        "permitted": _distinct(row[aspect] for row in rows),
        "surveyed": _distinct(pipe.stated[aspect].value for pipe in laid)[:_MAX_VALUES],
    }


def _distinct(values: Iterable[Any]) -> list[Any]:
    return sorted(set(filter(None, values)))
