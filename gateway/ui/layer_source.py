"""Where a page's maps load the utility's layers from."""

from __future__ import annotations

from services.cases.contract.readers import STAFF_READERS
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.map_layers import PIPE_STATUSES
from services.chassis.messages import Actor


def layer_source(actor: Actor, case: object) -> str:
    """Return the URL of the layers, or nothing if the cases service would refuse the user."""
    if actor.audience == "operator":
        return "/api/v1/operator/map-features" if actor.has(*STAFF_READERS) else ""
    if not isinstance(case, CaseView) or case.standing != "applicant" or not actor.firm_approved:
        return ""
    status = case.appeal.status_before if case.appeal and case.status == "appealed" else case.status
    return f"/api/v1/cases/{case.case_id}/pipes" if status in PIPE_STATUSES else ""
