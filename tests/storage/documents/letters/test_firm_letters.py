"""A registrar's decision about a firm produces a letter that the firm can read."""

from __future__ import annotations

import base64
import io
from typing import Any

import pytest
from pypdf import PdfReader

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Envelope, Event, RoleMissing
from services.chassis.objects import ObjectStore
from services.documents.contract.operations import (
    ListDocuments,
    ListFirmLetters,
    OpenContent,
    PreviewFirmLetter,
)
from services.documents.contract.types import DocumentView
from services.documents.inspector.write_letters import write_next_letter
from services.identity.contract.events.firms import (
    FirmApproved,
    FirmRejected,
    FirmSuspended,
    SuspensionLifted,
)
from services.identity.contract.types.firms import FirmEmails
from tests.storage.documents.letters.test_letters import utility
from tests.storage.documents.stories import (
    CASE,
    ELSEWHERE,
    KARI,
    OTHER_UTILITY,
    REACTIONS,
    SIRI,
    STRANGER,
    UTILITY,
    consume,
    created,
    published_types,
    run_operation,
    submitted,
)
from tests.support import seeded

REGISTRAR = SIRI.model_copy(update={"roles": frozenset({"firm_registrar"})})
READER = KARI.model_copy(update={"roles": frozenset({"reader"})})
FIRM: dict[str, Any] = {
    "firm_id": "firm-1",
    "orgnr": "310529915",
    "name": "Fjell Rør AS",
    "emails": FirmEmails(post="post@fjell.example"),
    "language": "nn",
}
PROFESSIONS = ["rorlegger"]


def decided(event: Event, *, audience: str = "operator") -> None:
    """Deliver the identity service's decision event, with the registrar's name."""
    told_by = {"audience": audience, "name": "Frida Forvalter"}
    envelope = Envelope(
        id=seeded.identifier(),
        type=event.type_name(),
        source="identity",
        utility=UTILITY,
        aggregate=event.aggregate,
        sequence=1,
        at=clock.now(),
        actor=told_by,
        trace="",
        data=event.model_dump(mode="json"),
    )
    with begin(Actor.system("documents", UTILITY), cause=envelope) as work:
        REACTIONS[type(event)](event, work)
    while write_next_letter():
        pass


def letters(actor: Actor = KARI, firm_id: str = "") -> list[DocumentView]:
    """Return the firm letters visible to `actor`, newest first."""
    return run_operation(ListFirmLetters(firm_id=firm_id), actor).items


def test_decision_letter_can_be_previewed(store: ObjectStore) -> None:
    decided(FirmApproved(**FIRM, professions=PROFESSIONS, revision=2))
    firm = {name: FIRM[name] for name in ("firm_id", "name", "orgnr")}
    request = PreviewFirmLetter(**firm, decision="suspended", words="Tre grøfter utan melding.")
    registrar = REGISTRAR.model_copy(update={"name": "Frida Forvalter"})
    seen = run_operation(request, registrar)
    pdf = PdfReader(io.BytesIO(base64.b64decode(seen.pdf)))
    unsent = " ".join(" ".join(page.extract_text() for page in pdf.pages).split())
    decided(FirmSuspended(**FIRM, revision=3, reason="Tre grøfter utan melding."))
    sent = letters()[0]
    assert seen.filename == sent.filename
    assert unsent.replace(" · Førehandsvising, ikkje sendt", "") == text_of(store, sent)
    with pytest.raises(RoleMissing):
        run_operation(request, SIRI)


def text_of(store: ObjectStore, document: DocumentView, actor: Actor = KARI) -> str:
    opened = run_operation(OpenContent(document_id=document.document_id), actor)
    pdf = io.BytesIO(b"".join(store.get(opened.key)))
    return " ".join(" ".join(page.extract_text() for page in PdfReader(pdf).pages).split())


@pytest.fixture(autouse=True)
def known(store: ObjectStore) -> None:
    """Deliver the utility's configuration, which has its name."""
    consume(utility())


@pytest.mark.parametrize(
    ("event", "title", "words"),
    [
        (
            FirmApproved(**FIRM, revision=3, professions=PROFESSIONS, note="Velkomne."),
            "Føretaket er godkjent",
            "Velkomne.",
        ),
        (FirmRejected(**FIRM, revision=3, reason="Ikkje i #panic[registeret]."),
         "Føretaket er ikkje godkjent", "Ikkje i #panic[registeret]."),
        (FirmSuspended(**FIRM, revision=3, reason="Ubetalte gebyr."),
         "Føretaket er sperra for innsending", "Ubetalte gebyr."),
        (SuspensionLifted(**FIRM, revision=3), "Sperringa er oppheva", "kan sende inn saker igjen"),
    ],
)  # fmt: skip
def test_each_decision_is_a_letter_in_the_firms_language(
    store: ObjectStore, event: Event, title: str, words: str
) -> None:
    decided(event)
    decided(event)
    (letter,) = letters()
    assert (letter.title, letter.letter, letter.state) == (title, "firm_decision", "accepted")
    assert (letter.filename, letter.journal_number) == ("Vedtak om føretaket.pdf", None)
    text = text_of(store, letter)
    for output in (title, words, "Fjell Rør AS", "310 529 915", "Eksempel kommune"):
        assert output in text
    assert "Frida Forvalter" in text
    assert "Saksnummer" not in text
    assert published_types() == ["letter_issued.v1"]


def test_only_the_firm_and_registrars_can_read_the_letters(store: ObjectStore) -> None:
    decided(FirmRejected(**FIRM, revision=3, reason="Nei."))
    decided(FirmApproved(**FIRM, revision=5, professions=PROFESSIONS))
    titles = ["Føretaket er godkjent", "Føretaket er ikkje godkjent"]
    for actor in (KARI, READER):
        assert [each.title for each in letters(actor)] == titles
    found = letters(REGISTRAR, "firm-1")
    assert [each.title for each in found] == titles
    assert "Nei." in text_of(store, found[1], REGISTRAR)
    for actor in (STRANGER, ELSEWHERE, SIRI, OTHER_UTILITY):
        assert letters(actor, "firm-1") == []
    assert letters(STRANGER) == []
    assert letters(REGISTRAR) == []


def test_firm_approved_by_the_system_gets_no_letter(store: ObjectStore) -> None:
    del store
    decided(FirmApproved(**FIRM, revision=1, professions=PROFESSIONS), audience="system")
    assert letters() == []


def test_firm_letter_is_in_no_case_journal(store: ObjectStore) -> None:
    del store
    consume(created(), submitted())
    decided(FirmSuspended(**FIRM, revision=2, reason="Ubetalte gebyr."))
    assert run_operation(ListDocuments(case_id=CASE), KARI).items == []
