"""Checks that a case type's approval, roles and letter do not contradict each other."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

from services.cases.catalogue import roles
from services.cases.catalogue.checks_of_fields import faults_of_condition, find_field, testable
from services.cases.catalogue.definition import CaseTypeDefinition
from services.cases.catalogue.faults import fault
from services.cases.contract.types.approvals import WITHOUT_WORK, ApprovalTerms
from services.cases.contract.types.publishing import Fault

_NEEDED_ROLES = {"old_meter_reading": "old_meter_number", "new_meter_reading": "new_meter_number"}
_BILLED_ROLES = ("old_meter_number", "new_meter_number", "stop_fees")
"""These reach billing when the case closes, which an application without `work` never does."""


def faults(definition: CaseTypeDefinition, source: Any) -> list[Fault]:
    """Return the contradictions in a case type whose form is valid."""
    return [
        *_approval(definition, source),
        *_stated(definition, source),
        *_roles(definition, source),
    ]


def _approval(definition: CaseTypeDefinition, source: Any) -> Iterator[Fault]:
    fields, entries = {field.name: field for field in definition.fields()}, definition.approval
    for at, entry in enumerate(entries):
        path = ("approval", at)
        yield from faults_of_condition(entry.when, testable(fields), source, (*path, "when"))
        for name in entry.passed:
            if (field := find_field(fields, name)) is None or field.type != "date":
                yield fault("rule_field", source, (*path, "passed"), field=name)
        if any(_covers(earlier, entry) for earlier in entries[:at]):
            yield fault("approval_unreachable", source, path)
        is_statement = (definition.lifecycle, entry.means) == ("statement", "statement")
        if not (is_statement or definition.lifecycle in ("decision", "notice")):
            yield fault("approval_class", source, path)
        elif _waits_wrongly(definition, entry):
            yield fault("approval_waits", source, path)
    is_complete = any(_covers(each, ApprovalTerms(means="statement")) for each in entries)
    work = definition.work
    is_unused = is_complete and all(each.means in WITHOUT_WORK for each in entries)
    if is_unused and work and (work.orders or work.documentation):
        yield fault("approval_without_work", source, ("approval", len(entries) - 1))


def _covers(earlier: ApprovalTerms, later: ApprovalTerms) -> bool:
    """Return whether the earlier entry applies to every form that the later one applies to."""
    return earlier.passed in ([], later.passed) and all(
        name in later.when and set(later.when[name]) <= set(values)
        for name, values in earlier.when.items()
    )


def _waits_wrongly(definition: CaseTypeDefinition, entry: ApprovalTerms) -> bool:
    """Nothing waits for a statement or for finished work, and an application for a permit must."""
    if entry.means in ("statement", "work_done"):
        return entry.waits
    return definition.lifecycle == "decision" and entry.means != "registration" and not entry.waits


def _stated(definition: CaseTypeDefinition, source: Any) -> Iterator[Fault]:
    known = {field.name for field in definition.fields() if field.type != "attachment"}
    for name in definition.decision.states if definition.decision else ():
        if name not in known:
            yield fault("rule_field", source, ("decision", "states"), field=name)


def _roles(definition: CaseTypeDefinition, source: Any) -> Iterator[Fault]:
    declared = Counter(field.role for field in definition.fields() if field.role)
    assigned = roles.assign([*definition.fields()]).values()
    for at, step in enumerate(definition.steps):
        for position, field in enumerate(step.fields):
            path = ("steps", at, "fields", position, "role")
            if declared[field.role] > 1:
                yield fault("stands_twice", source, path, name=field.role)
            if field.role in _NEEDED_ROLES and _NEEDED_ROLES[field.role] not in assigned:
                yield fault("role_alone", source, path)
            if field.role in _BILLED_ROLES and not (
                definition.work or definition.lifecycle == "notice"
            ):
                yield fault("role_without_work", source, path)
