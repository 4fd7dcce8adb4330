"""Where a page's maps load the utility's layers from."""

from __future__ import annotations

from services.cases.contract.readers import STAFF_READERS
from services.cases.contract.types.case import CaseView
from services.chassis.messages import Actor


def layer_source(actor: Actor, case: object) -> str:
    """Return the URL of the layers, or nothing if the cases service would refuse the user."""
    if actor.audience == "operator":
        return "/api/v1/operator/map-features" if actor.has(*STAFF_READERS) else ""
    if isinstance(case, CaseView) and case.sees_pipes:
        return f"/api/v1/cases/{case.case_id}/pipes"
    return ""
