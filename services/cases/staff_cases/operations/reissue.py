"""The operation that writes an overtaken letter to a person again."""

from __future__ import annotations

from services.cases.case.locked import LockedCase
from services.cases.case.plugins import PLUGINS
from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.events.life import ReceiptReissued
from services.cases.contract.operations.staff_cases import ReissueLetter
from services.cases.contract.types.case import CaseView
from services.cases.deficiencies import letter as deficiency_letters
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.drafts.receiving import receipt_fields
from services.cases.store import cases, clocks, documents, letters
from services.chassis.db.work import Work


def reissue_letter(request: ReissueLetter, work: Work) -> CaseView:
    """Raises CaseNotFound, ActionNotOpen."""
    case = LockedCase.load(work, request.case_id)
    case.note("reissue_letter", {})
    write = {"receipt": _receipt, "deficiency": _deficiency}.get(request.letter, _by_plugin)
    if not (case.row.applicant.is_person and write(case)):
        raise ActionNotOpen(action="reissue_letter", status=case.row.status, reason="status")
    return case.view()


def _receipt(case: LockedCase) -> bool:
    row = case.row
    if row.is_ex_officio or row.status not in BEING_HANDLED:
        return False
    files = documents.find(case.work.session, row.id, case.type.attachments(row.form))
    filenames = {document_id: each.filename for document_id, each in files.items()}
    case.emit(ReceiptReissued, **receipt_fields(case, filenames))
    return True


def _deficiency(case: LockedCase) -> bool:
    row, session, now = case.row, case.work.session, case.work.now
    letter = letters.find_open(session, row.id)
    if letter is None or not letter.unposted or row.status != "information_requested":
        return False
    since = (each for each in cases.list_history(session, row.id) if each.at > letter.sent_at)
    if not any(each.action == "add_to_letter" for each in since):  # no version has been posted
        letter.sent_at = now
        clocks.move_pause(session, row, now)
    letter.posting_delay = 0
    due_at = max(letter.asked_due_at, deficiency_letters.due_at(case, None))
    deficiency_letters.set_due(case, letter, due_at)
    deficiency_letters.publish(case, letter, letters.list_items(session, letter))
    return True


def _by_plugin(case: LockedCase) -> bool:
    return any(plugin.reissue_letter(case) for plugin in PLUGINS)
