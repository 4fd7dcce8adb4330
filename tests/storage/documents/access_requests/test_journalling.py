"""An answer is entered once in the journal of each case that still exists."""

from __future__ import annotations

from sqlalchemy import delete, select

from services.chassis.db.transaction import begin
from services.documents.access_requests.journal import journal_access_requests
from services.documents.model import CaseAccess, Document
from tests.storage.documents.access_requests.steps import RELEASED, answer, decide, register
from tests.storage.documents.entries import (
    sent,
)
from tests.storage.documents.stories import SYSTEM
from tests.storage.races import outcome_during


def decided(store):
    document_id = sent(store)
    return decide(register(document_id), {document_id: RELEASED}).request_id


def entries():
    with begin(SYSTEM) as work:
        return len(work.session.scalars(select(Document).filter_by(record="internal")).all())


def test_the_periodic_task_skips_open_and_journalled_requests(store):
    answer(decided(store))
    register()
    with begin(SYSTEM) as work:
        assert journal_access_requests(work) == 0
    assert entries() == 1


def test_a_case_that_is_being_deleted_gets_no_entry(store):
    request_id = decided(store)
    answered = outcome_during(
        lambda work: work.session.execute(delete(CaseAccess)), SYSTEM, lambda: answer(request_id)
    )
    assert (answered.request_id, entries()) == (request_id, 0)
