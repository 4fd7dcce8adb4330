"""Rules for when a case accepts files and who may upload them."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta

from services.cases.contract.types.enums import Status, WaitingOn
from services.chassis.messages import Actor, RoleMissing
from services.documents.contract.errors import UploadNotOpen

CLOSED: frozenset[Status] = frozenset({"closed", "closed_unanswered", "withdrawn", "lapsed"})
"""Statuses in which a case accepts no files. Refused and dismissed cases still do, for appeals."""
BEFORE_RECEIPT: frozenset[Status] = frozenset({"draft", "submitted", "withdrawn"})
"""Statuses in which a case may not have been entered in the utility's journal yet."""
FIRM_ROLES = ("firm_admin", "applicant", "field_worker")
STAFF_ROLES = ("caseworker", "approver", "zone_operator", "archivist")
"""Staff roles that may upload: those handling the case, and archivists entering paper mail."""
REMIND_AFTER = timedelta(days=7)
"""How long a decision letter may be unopened before a reminder (eForvaltningsforskriften § 8)."""


def takes_files(status: Status, waiting_on: WaitingOn, *, duties_open: bool = False) -> bool:
    """Return whether the case accepts files: it is open, or the firm still has something to do."""
    return waiting_on == "firm" or duties_open or status not in CLOSED


def is_in_journal(status: Status) -> bool:
    """Return whether the status implies that the utility has received the case."""
    return status not in BEFORE_RECEIPT


def ensure_may_upload(
    actor: Actor, status: Status, waiting_on: WaitingOn, *, duties_open: bool = False
) -> None:
    """Check that an actor who can see the case may upload to it.

    Raises RoleMissing without one of `FIRM_ROLES` or `STAFF_ROLES`, and UploadNotOpen if the case
    accepts no more files.
    """
    roles = FIRM_ROLES if actor.audience == "contractor" else STAFF_ROLES
    if not actor.has(*roles):
        raise RoleMissing
    if not takes_files(status, waiting_on, duties_open=duties_open):
        raise UploadNotOpen


def ensure_may_contribute(actor: Actor, applicant: str, parties: Mapping[str, str]) -> None:
    """Raise RoleMissing if a firm other than the applicant lacks the `contribute` right."""
    if actor.audience != "contractor" or actor.firm_id == applicant:
        return
    if parties.get(actor.firm_id) != "contribute":
        raise RoleMissing
