"""Read a permit from a form's answers, as `permit.yaml` describes."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

import yaml

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.form_check import Values
from services.chassis.messages.as_built import Permit, PermitAspect, PermittedPipe, RouteVertex


@cache
def _fields() -> dict[str, Any]:
    source = Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8")
    read: dict[str, Any] = yaml.safe_load(source)
    return read


def permit_of(kind: CaseType, form: Values, revised: dict[PermitAspect, str]) -> Permit:
    """Return what the form's visible answers say about the pipes and their route."""
    fields, shown = _fields(), kind.answers(form)
    rows = _listed_pipes(shown)
    return Permit(
        pipes=rows or _summarised_pipes(shown),
        largest_only=not rows,
        route=[
            [RouteVertex(lat=each.lat, lon=each.lon) for each in corners]
            for field, corners in kind.drawings(form)
            if field.role == fields["route"]
        ],
        is_main=kind.field(fields["main"]) is not None,
        route_tolerance_m=fields["route_tolerance_m"],
        connection_tolerance_m=fields["connection_tolerance_m"],
        revised=revised,
    )


def revised_aspects(kind: CaseType, form: Values) -> list[PermitAspect]:
    """Return the aspects of an earlier permit that this form asks to change."""
    revision = _fields()["revision"]
    chosen = _items(kind.answers(form).get(revision["field"]), str)
    return [aspect for choice in chosen for aspect in revision["choices"].get(choice, [])]


def _listed_pipes(shown: Values) -> list[PermittedPipe]:
    names = _fields()["pipe_rows"]
    rows = _items(shown.get(names["field"]), dict)
    return [_pipe(row.get(names["service"]), row, names) for row in rows]


def _summarised_pipes(shown: Values) -> list[PermittedPipe]:
    names = _fields()["pipe_summary"]
    services = _items(shown.get(names["service"]), str) or [None]
    pipes = [_pipe(service, shown, names) for service in services]
    return [pipe for pipe in pipes if pipe != PermittedPipe()]


def _items(answer: Any, of_type: type) -> list[Any]:
    """Return a list answer's items. A single choice counts as a list of one."""
    listed = answer if isinstance(answer, list) else [answer]
    return [each for each in listed if isinstance(each, of_type)]


def _pipe(service: Any, answers: Values, names: dict[str, str]) -> PermittedPipe:
    dimension, material = answers.get(names["dimension"]), answers.get(names["material"])
    return PermittedPipe(
        service=service if isinstance(service, str) else None,
        dimension=round(dimension) if isinstance(dimension, int | float) else None,
        material=material if isinstance(material, str) else None,
    )
