"""What the state of a case means for its documents, and who may send files to it; pure."""

from __future__ import annotations

from collections.abc import Mapping

from services.cases.contract.types.enums import Status, WaitingOn
from services.chassis.messages import Actor, RoleMissing
from services.documents.contract.errors import UploadNotOpen

CLOSED: frozenset[Status] = frozenset({"closed", "closed_unanswered", "withdrawn", "lapsed"})
"""A case here takes no more files. A refused or dismissed one does: an appeal has papers too."""
BEFORE_RECEIPT: frozenset[Status] = frozenset({"draft", "submitted", "withdrawn"})
"""Not (or perhaps not) in the utility's journal yet."""
FIRM_ROLES = ("firm_admin", "applicant", "field_worker")
STAFF_ROLES = ("caseworker", "approver", "zone_operator", "archivist")
"""Who handles the case, and who enters in its journal what came on paper."""


def takes_files(status: Status, waiting_on: WaitingOn, *, duties_open: bool = False) -> bool:
    """True at any open stage, and whenever the firm has something to do."""
    return waiting_on == "firm" or duties_open or status not in CLOSED


def is_in_journal(status: Status) -> bool:
    """True when the status shows that the utility has received the case."""
    return status not in BEFORE_RECEIPT


def ensure_may_upload(
    actor: Actor, status: Status, waiting_on: WaitingOn, *, duties_open: bool = False
) -> None:
    """Of those who see the case: people of the firm who act for it, and `STAFF_ROLES`.

    Raises RoleMissing without such a role, UploadNotOpen when the case takes no more files.
    """
    roles = FIRM_ROLES if actor.audience == "contractor" else STAFF_ROLES
    if not actor.has(*roles):
        raise RoleMissing
    if not takes_files(status, waiting_on, duties_open=duties_open):
        raise UploadNotOpen


def ensure_may_contribute(actor: Actor, applicant: str, parties: Mapping[str, str]) -> None:
    """Of firms on another's case, those with that right. Raises RoleMissing."""
    if actor.audience != "contractor" or actor.firm_id == applicant:
        return
    if parties.get(actor.firm_id) != "contribute":
        raise RoleMissing
