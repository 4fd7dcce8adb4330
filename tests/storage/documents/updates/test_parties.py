"""Documents of a case with several firms, and of one that changed firm."""

from __future__ import annotations

from typing import Any

import pytest
from sqlalchemy import ColumnElement, true

from services.cases.contract.events.firms_on_case import (
    FirmChangedOnCase,
    PartyAnswered,
    PartyEnded,
)
from services.cases.contract.types.parties import FirmRef
from services.chassis.messages import Actor, Refusal, RoleMissing
from services.chassis.objects import ObjectStore
from services.documents.contract.errors import CaseUnknown, DocumentNotFound
from services.documents.contract.operations import (
    GetDocument,
    ListDocuments,
    OpenContent,
    StartUpload,
)
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.store import documents
from tests.storage.documents.stories import (
    CASE,
    ELSEWHERE,
    KARI,
    SIRI,
    STRANGER,
    about,
    consume,
    created,
    run_operation,
    send_in,
    submitted,
    uploaded,
)
from tests.support.inputs import oversized

FJELL = FirmRef(firm_id="firm-1", name="Fjell Rør AS", orgnr="311153056")
FJORD = FirmRef(firm_id="firm-2", name="Fjord Rør AS", orgnr="312124718")
PER = STRANGER
"""A user of the other firm."""
EDITOR = SIRI.model_copy(update={"roles": frozenset({"editor"})})


def _listed(actor: Actor) -> list[str]:
    found = run_operation(ListDocuments(case_id=CASE), actor)
    return [document.document_id for document in found.items]


def _sent(store: ObjectStore, actor: Actor = KARI, **more: Any) -> str:
    document = uploaded(store, oversized(2048), actor=actor, **more)
    inspect_next_file()
    send_in(document)
    return document.document_id


def _announce(actor: Actor) -> None:
    announced = StartUpload(case_id=CASE, filename="plan.pdf", size=10, kind="ANNET")
    run_operation(announced, actor)


def _answered(revision: int, right: str) -> PartyAnswered:
    facts = about(revision, "in_progress", parties={"firm-2": right})
    return PartyAnswered(**facts, party=FJORD, role="PRO", accepted=True)


def _changed(revision: int) -> FirmChangedOnCase:
    facts = about(revision, "in_progress", previous_firms=["firm-1"])
    return FirmChangedOnCase(**{**facts, "firm": FJORD}, former=FJELL, reason="Byttet")


def test_party_can_read_and_a_contributor_can_upload(store: ObjectStore) -> None:
    consume(created(), submitted())
    first = _sent(store)
    with pytest.raises(CaseUnknown):
        _listed(PER)
    consume(_answered(20, "read"))
    assert _listed(PER) == [first]
    with pytest.raises(RoleMissing):
        _announce(PER)
    consume(_answered(21, "contribute"))
    second = _sent(store, PER)
    assert _listed(KARI) == _listed(SIRI) == [first, second]


def test_removed_party_loses_access_immediately(store: ObjectStore) -> None:
    consume(created(), submitted(), _answered(20, "contribute"))
    own = _sent(store, PER)
    consume(PartyEnded(**about(21, "in_progress"), party=FJORD, role="PRO"))
    for look in (GetDocument(document_id=own), OpenContent(document_id=own)):
        with pytest.raises(DocumentNotFound):
            run_operation(look, PER)
    consume(_answered(20, "contribute"))
    with pytest.raises(CaseUnknown):
        _listed(PER)


def test_the_former_firm_keeps_what_it_sent_and_sees_nothing_new(store: ObjectStore) -> None:
    consume(created(), submitted())
    own = _sent(store)
    utilitys = _sent(store, SIRI)
    assert _listed(KARI) == [own, utilitys]
    consume(_changed(20))
    new = _sent(store, PER)
    assert _listed(KARI) == [own]
    assert _listed(PER) == _listed(SIRI) == [own, utilitys, new]
    opened = run_operation(OpenContent(document_id=own), KARI)
    assert opened.size == 2048
    for foreign in (utilitys, new):
        with pytest.raises(DocumentNotFound):
            run_operation(OpenContent(document_id=foreign), KARI)
    with pytest.raises(CaseUnknown):
        _announce(KARI)


def test_former_firm_has_no_access_while_acting_at_another_utility(
    store: ObjectStore,
) -> None:
    consume(created(), submitted())
    own = _sent(store)
    consume(_changed(20))
    assert _listed(KARI) == [own]
    with pytest.raises(CaseUnknown):
        _listed(ELSEWHERE)
    with pytest.raises(DocumentNotFound):
        run_operation(OpenContent(document_id=own), ELSEWHERE)


def test_without_the_filter_the_former_firm_would_read_new_files(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    consume(created(), submitted(), _changed(20))
    new = _sent(store, PER)
    look = GetDocument(document_id=new)
    with pytest.raises(DocumentNotFound):
        run_operation(look, KARI)

    def open_door(_actor: Actor) -> ColumnElement[bool]:
        return true()

    monkeypatch.setattr(documents, "readable_by", open_door)
    assert run_operation(look, KARI).document_id == new


def test_user_without_case_access_sees_no_documents(store: ObjectStore) -> None:
    consume(created(), submitted())
    _sent(store)
    nobody = KARI.model_copy(update={"roles": frozenset[str]()})
    for actor in (EDITOR, nobody):
        with pytest.raises(Refusal):
            _listed(actor)
