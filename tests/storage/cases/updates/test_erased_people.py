"""Erasing a person: their data is removed, but submitted cases keep the recorded name."""

from __future__ import annotations

from functools import partial

from sqlalchemy import select, text, update

from services.cases.contract.operations.dialogue import ListMessages, ReadMessages, SendMessage
from services.cases.contract.operations.drafts import CreateCase, SaveForm
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.overview import ListViews, MarkCaseSeen, SaveView
from services.cases.contract.types.applicant import Applicant
from services.cases.model import KnownPerson
from services.chassis import clock
from services.chassis.db import inbox
from services.chassis.db.tables import Inbox
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Envelope
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.events.privacy import PersonErased
from tests.storage.cases.driver import OPERATIONS, Driver
from tests.storage.cases.people import BERGEN, CASEWORKER, COLLEAGUE, FIRM
from tests.storage.races import outcome_during


def test_erased_caseworker_cannot_be_assigned_and_loses_their_cases(driver: Driver) -> None:
    case = driver.submitted()
    ivar = PersonChanged(
        person_id="ivar",
        revision=2,
        name="Ivar Innlegg",
        email="ivar@vann.example",
        mobile=None,
        language="nb",
        firm_ids=[],
        staff_of=[BERGEN],
        staff_roles=["caseworker"],
    )
    driver.consume(ivar)
    to_ivar = AssignCase(case_id=case.case_id, person_id="ivar")
    driver.request(to_ivar, CASEWORKER)
    driver.consume(PersonErased(person_id="ivar", revision=3))
    driver.consume(ivar)
    with begin(Actor.system("test")) as work:
        known = work.session.scalars(select(KnownPerson)).one()
        assert (known.name, known.active, known.revision) == ("", False, 3)
    assert driver.refused(to_ivar, CASEWORKER).code == "NoSuchCaseworker"
    assert driver.look(case, CASEWORKER).caseworker is None
    assert [each["kind"] for each in driver.published("reference_data_changed")] == ["staff"] * 2


def test_erased_person_leaves_no_trace_outside_submitted_cases(driver: Driver) -> None:
    """The erased name must disappear from drafts, saved views, read receipts and inbox events."""
    marked = FIRM.model_copy(update={"user_id": "mona", "name": "Merkenavn Mona"})
    draft = driver.draft(actor=marked)
    anothers = driver.draft()
    for writer in (marked, COLLEAGUE):
        values = {"description": f"Skrevet av {writer.user_id}"}
        save = SaveForm(case_id=anothers.case_id, version=anothers.version, values=values)
        anothers = driver.request(save, writer)
    sent = driver.submitted()
    driver.request(SendMessage(case_id=sent.case_id, text="Spørsmål fra verket"), CASEWORKER)
    driver.request(ReadMessages(case_id=sent.case_id, up_to=1), marked)
    driver.request(SaveView(name="Visning", filters={"status": ["received"]}), marked)
    driver.request(MarkCaseSeen(case_id=sent.case_id), marked)
    envelope = Envelope(
        id="heard",
        type="person_changed.v1",
        source="identity",
        utility=BERGEN,
        aggregate="mona",
        sequence=1,
        at=clock.now(),
        actor={},
        trace="",
        data={"name": marked.name, "email": "mona@muffe.example"},
    )
    with begin(Actor.system("test")) as work:
        inbox.store(work.session, envelope, work.now)
        work.session.execute(update(Inbox).values(handled_at=work.now))
    driver.consume(PersonErased(person_id="mona", revision=9))

    assert places_of(marked.name) <= KEEPS_NAMES
    assert places_of("mona@muffe.example") == set()
    assert driver.look(draft, FIRM).contact.name == "–"
    kept = driver.look(anothers)
    assert (kept.contact, kept.edited) == (anothers.contact, anothers.edited)
    assert driver.request(ListViews(), marked).items == []
    [message] = driver.request(ListMessages(case_id=sent.case_id), CASEWORKER).items
    assert [(mark.person.person_id, mark.person.name) for mark in message.read_by] == [
        ("mona", "–")
    ]
    with begin(Actor.system("test")) as work:
        received = work.session.get(Inbox, "heard")
        assert received is not None
        assert (received.envelope["data"], received.envelope["type"]) == ({}, "person_changed.v1")


def test_erasure_removes_the_name_and_mobile_that_a_draft_was_prefilled_with(
    driver: Driver,
) -> None:
    mona = FIRM.model_copy(update={"user_id": "mona", "name": "Merkenavn Mona"})
    draft = driver.request(CreateCase(type="RORM", applicant=Applicant(mobile="+4790000001")), mona)
    assert draft.values == {"responsible_name": mona.name, "responsible_mobile": "+4790000001"}
    driver.consume(PersonErased(person_id="mona", revision=9))
    assert driver.look(draft).values == {}


def test_a_sent_case_keeps_the_name_it_was_sent_under(driver: Driver) -> None:
    marked = FIRM.model_copy(update={"user_id": "mona", "name": "Merkenavn Mona"})
    case = driver.submitted(actor=marked)
    driver.consume(PersonErased(person_id="mona", revision=9))
    assert driver.look(case, CASEWORKER).contact is None
    assert "case_history" in places_of(marked.name)


KEEPS_NAMES = {"audit", "outbox", "idempotency", "case_history"}
"""Tables that retain names: the audit log and case history permanently, the outbox for 30 days, and
idempotent replies for 7 days.
"""


def places_of(word: str) -> set[str]:
    """Return the tables in which any row contains `word`."""
    with begin(Actor.system("test")) as work:
        tables = work.session.scalars(
            text("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
        )
        holds = 'SELECT 1 FROM "{}" t WHERE strpos(t::text, :word) > 0 LIMIT 1'
        return {
            table
            for table in tables.all()
            if work.session.scalar(text(holds.format(table)), {"word": word})
        }


def test_erasure_changes_no_answer_in_a_sent_case_or_a_colleagues_draft(driver: Driver) -> None:
    sent = driver.submitted(responsible_name=FIRM.name)
    colleagues = driver.draft(actor=COLLEAGUE, responsible_name=COLLEAGUE.name)
    driver.consume(PersonErased(person_id=FIRM.user_id, revision=9))
    for case in (sent, colleagues):
        assert driver.look(case, COLLEAGUE).values == case.values


def test_erasure_retains_an_answer_that_is_saved_at_the_same_time(driver: Driver) -> None:
    draft = driver.request(CreateCase(type="RORM"), FIRM)
    save = SaveForm(case_id=draft.case_id, version=draft.version, values={"description": "Ny kum"})
    erase = partial(driver.consume, PersonErased(person_id=FIRM.user_id, revision=9))
    outcome_during(partial(OPERATIONS["save_form"], save), COLLEAGUE, erase)
    assert driver.look(draft, COLLEAGUE).values == {"description": "Ny kum"}
