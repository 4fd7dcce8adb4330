"""Sends a command as a user who has just loaded its page, unless the test names a version itself.

`test_careless_program.py` shows what happens to a command without a version or confirmations.
"""

from __future__ import annotations

import threading

from sqlalchemy import select

from gateway.platform.rpc import RemoteRefusal
from services.cases.case import versions as case_versions
from services.cases.contract.operations.drafts import SubmitCase
from services.cases.contract.operations.publishing import RenewDraft
from services.cases.model import Case, CaseParty, WorkOrder
from services.chassis.db import transaction
from services.chassis.messages import (
    Actor,
    Confirmable,
    Edit,
    Refusal,
    Versioned,
    confirming,
    version_token,
)
from services.identity.contract.operations.firms import ApproveFirm, RejectFirm
from services.identity.firms import firm_record
from services.notify.incidents import versions as incident_versions
from services.notify.public_notices.model import PublicNotice

SURE = ["every question"]
"""As `confirmed`: the test's client confirms each question that it is asked."""
_compared = threading.local()
_ensure_newest, _edition_of = Edit.ensure_newest, firm_record.edition_of


def _note_version(request, version):
    _compared.version = version
    _ensure_newest(request, version)


def _note_edition(row, known):
    _compared.version = _edition_of(row, known)
    return _compared.version


# These only observe the current version, for which each kind of edit has a query of its own.
Edit.ensure_newest, firm_record.edition_of = _note_version, _note_edition


def current_token(fields):
    """Return the token of the subject that a request's fields name; None if there is none."""
    with transaction.read(Actor(), trace="test") as work:
        session = work.session
        if order_id := fields.get("order_id"):
            order = session.get(WorkOrder, order_id)
            return order and version_token(order_id, order.version)
        if reference := fields.get("reference"):
            return incident_versions.token_of(session, reference)
        if notice_id := fields.get("notice_id"):
            notice = session.get(PublicNotice, notice_id)
            return notice and version_token(notice_id, notice.revision)
        of_party = select(CaseParty.case_id).where(CaseParty.id == fields.get("party_id"))
        case_id = fields.get("case_id") or of_party.scalar_subquery()
        case = session.execute(select(Case.id, Case.updated_at).where(Case.id == case_id)).first()
        return case and case_versions.token_of(case)


def _draft_version(case_id):
    with transaction.read(Actor(), trace="test") as work:
        return work.session.scalar(select(Case.version).where(Case.id == case_id))


def sure(request):
    """Return the request with `SURE`, if it can be asked any question."""
    is_asked = isinstance(request, Confirmable)
    return request.model_copy(update={"confirmed": SURE}) if is_asked else request


def attentively(request, send):
    """Return `send(request)`, with the request's version and, for `SURE`, its confirmations."""
    # The sample forms have fixed dates and no meter register, so a submission gets warnings.
    is_sure = getattr(request, "confirmed", None) == SURE or (
        isinstance(request, SubmitCase) and "confirmed" not in request.model_fields_set
    )
    if is_sure:
        request = request.model_copy(update={"confirmed": []})
    reads = isinstance(request, Versioned) and request.needs_version and not request.version_token
    tries_left = 6
    while True:
        tries_left -= 1
        if reads:
            request = request.model_copy(update={"version_token": current_token(vars(request))})
        try:
            return send(request)
        except (Refusal, RemoteRefusal) as refusal:
            if not tries_left:
                raise
            if refusal.code == "VersionRequired" and isinstance(request, Edit):
                request = request.model_copy(update={"seen": _compared.version})
            elif refusal.code == "VersionRequired" and isinstance(request, SubmitCase | RenewDraft):
                request = request.model_copy(update={"version": _draft_version(request.case_id)})
            elif refusal.code == "VersionRequired" and isinstance(
                request, ApproveFirm | RejectFirm
            ):
                request = request.model_copy(update={"edition": _compared.version})
            elif is_sure and (confirmed := confirming(request, refusal.errors)):
                request = confirmed
            elif not (reads and refusal.code == "Outdated"):  # another thread came first
                raise
