"""The applicant's own reference: a form answer that is shown to no other firm."""

from __future__ import annotations

from typing import Any

from services.cases.contract.types.deficiencies import DeficiencyView
from services.cases.domain.roles import Roles
from services.cases.model import Case
from services.cases.model.case_indexes import OWN_REFERENCE
from services.chassis.messages import Actor


def without_reference(roles: Roles, form: dict[str, Any]) -> dict[str, Any]:
    """Return the other answers."""
    return {name: value for name, value in form.items() if name != roles.name(OWN_REFERENCE)}


def may_be_foreign(case: Case, actor: Actor) -> bool:
    """Return whether a reference in the case's history may be that of another firm."""
    return actor.firm_id in case.parties or bool(actor.firm_id and case.previous_firms)


def without_corrected_reference(roles: Roles, letter: DeficiencyView) -> DeficiencyView:
    """Return a deficiency letter without any reference that was given in reply to it."""
    field = roles.name(OWN_REFERENCE)
    items = [
        item.model_copy(update={"value": None}) if item.target == field else item
        for item in letter.items
    ]
    return letter.model_copy(update={"items": items})
