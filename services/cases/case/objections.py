"""A case's objections, and the checks that a decision has taken them into account."""

from __future__ import annotations

from collections.abc import Collection

from services.cases.case.guarded import GuardedCase
from services.cases.case.plugins import PLUGINS
from services.cases.contract.types.objections import Objection
from services.cases.store import objections
from services.chassis.messages import FieldError, InvalidRequest


def list_objections(case: GuardedCase, *, query: bool = True) -> list[Objection]:
    """Return the objections that the actor may see. Without `query`, only computed ones."""
    if not objections.are_visible_to(case.actor):
        return []
    found = objections.list_by_case(case.work.session, case.actor, [case.row.id] if query else [])[
        case.row.id
    ]
    for plugin in PLUGINS:
        found = plugin.objections(case, found)
    return found


def ensure_confirmed(case: GuardedCase, confirmed: Collection[str] | None) -> None:
    """Raise InvalidRequest with each kind of objection whose id is not in `confirmed`.

    None skips the check, for clients that predate it. Call this before the transition.
    """
    if confirmed is None:
        return
    left = [each for each in list_objections(case) if each.objection_id not in confirmed]
    if kinds := objections.kinds_of(left):
        raise InvalidRequest(
            errors=[FieldError(field="confirmed_objections", code=kind) for kind in kinds]
        )
