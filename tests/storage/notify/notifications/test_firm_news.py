"""Notifications to firms about their own status, and events about their bounced addresses."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

import pytest
from sqlalchemy import select

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.seal import seal
from services.documents.contract.events import DocumentRejected
from services.documents.contract.folders import firm_folder
from services.identity.catalogue.trades import with_titles
from services.identity.contract.events.firms import (
    FirmLinkIssued,
    FirmMerged,
    FirmNameDecided,
    FirmProfessionsDecided,
    FirmRejected,
    FirmSuspended,
    SuspensionLifted,
)
from services.identity.contract.events.qualifications import (
    QualificationDecided,
    QualificationEnding,
)
from services.identity.contract.types.firms import FirmEmails
from services.notify.delivery.rules.outcome import NotTaken, Outcome, Refused, Unknown
from services.notify.directory.model import FirmStanding
from tests.storage.notify.case_events import FIRM, FIRM_EMAIL, approved, registered
from tests.storage.notify.desk import NORAS_EMAIL, SYSTEM, Desk


def test_firm_is_notified_of_suspension_reinstatement_and_merger(desk: Desk) -> None:
    who = {name: value for name, value in FIRM.items() if name != "professions"}
    desk.hear(approved())
    desk.hear(FirmSuspended(revision=3, reason="Ubetalte gebyr", **who))
    desk.hear(SuspensionLifted(revision=4, **who))
    other = {"into": "sluk", "into_orgnr": "312124718", "into_name": "Sluk AS"}
    merged = FirmMerged(revision=5, **other, **{**who, "emails": FirmEmails(post="p@sluk.example")})
    desk.hear(merged)
    desk.deliver()
    said = [(to, mail.subject) for to, mail in desk.post.mails][1:]
    assert said == [
        (FIRM_EMAIL, "Føretaket er sperra for innsending"),
        (FIRM_EMAIL, "Føretaket kan sende inn igjen"),
        ("p@sluk.example", "To føretak er slått saman"),
    ]
    assert "Ubetalte gebyr" in desk.post.mails[1][1].text
    with begin(SYSTEM) as work:
        standing = work.session.scalars(select(FirmStanding)).one()
        assert standing.status == "merged", "it is not told of freezes any more"


def test_firm_is_notified_of_the_decision_on_its_new_name(desk: Desk) -> None:
    who = {**FIRM, "name": "Muffe AS"}
    who.pop("professions")
    asked: dict[str, Any] = {**who, "wanted": "Fjordby vann"}
    desk.hear(FirmNameDecided(revision=3, state="refused", reason="Det er vårt", **asked))
    desk.hear(FirmNameDecided(revision=4, state="approved", reason="", **asked))
    desk.deliver()
    [refused, approved] = [mail.text for _, mail in desk.post.mails]
    assert "Fjordby vann" in refused
    assert "Det er vårt" in refused
    assert "Muffe AS" in approved


def test_firm_is_notified_of_the_decision_on_its_new_profession(desk: Desk) -> None:
    who: dict[str, Any] = {**FIRM, "wanted": with_titles(["landmaler", "rorlegger"])}
    who.pop("professions")
    desk.hear(FirmProfessionsDecided(revision=3, state="refused", reason="Fagbrev manglar", **who))
    desk.hear(FirmProfessionsDecided(revision=4, state="approved", reason="", **who))
    desk.deliver()
    [refused, approved] = [mail.text for _, mail in desk.post.mails]
    assert "Fagbrev manglar" in refused
    assert "Landmålar, Røyrleggjar" in approved


def test_firm_is_mailed_about_its_addresses_and_qualifications(desk: Desk) -> None:
    about: dict[str, Any] = {"firm_id": "muffe", "firm_name": "Muffe AS", "language": "nb"}
    link = {"sealed_token": seal("hemmelig"), "expires_at": clock.now() + timedelta(days=7)}
    for purpose, path in (("address", "/foretak/epost?token={token}"), ("confirmation", "/b")):
        issued = {**about, **link, "purpose": purpose, "email": "ny@muffe.example", "path": path}
        desk.hear(FirmLinkIssued(**issued))
    proof = {
        **about,
        "qualification_id": "q",
        "title": {"nb": "ADK1-sertifikat", "nn": "ADK1-sertifikat", "en": "ADK1 certificate"},
        "number": "4711",
        "email": FIRM_EMAIL,
    }
    desk.hear(QualificationDecided(**proof, state="verified", reason=""))
    desk.hear(QualificationDecided(**proof, state="refused", reason="Uleselig"))
    desk.hear(QualificationEnding(**proof, days=14, expires_on=date(2027, 1, 31)))
    desk.deliver()
    said = [(to, mail.subject) for to, mail in desk.post.mails]
    assert sorted(said) == sorted(
        [
            ("ny@muffe.example", "Bekreft e-postadressen til foretaket"),
            ("ny@muffe.example", "Stemmer opplysningene om foretaket fortsatt?"),
            (FIRM_EMAIL, "ADK1-sertifikat er bekreftet"),
            (FIRM_EMAIL, "ADK1-sertifikat er ikke godtatt"),
            (FIRM_EMAIL, "ADK1-sertifikat går ut 31. januar 2027"),
        ]
    )
    [proving] = [mail.text for _, mail in desk.post.mails if "Bekreft e-post" in mail.subject]
    assert "/foretak/epost?token=hemmelig" in proving


@pytest.mark.parametrize(
    ("outcome", "bounces"),
    [
        (Refused("smtp 550 5.1.1", bad_address=True), 1),
        (Refused("smtp 552 5.3.4"), 0),
        (Refused("cannot be made: a text or a value is missing"), 0),
        (NotTaken("smtp 452"), 0),
        (Unknown("answer lost"), 0),
    ],
)
def test_permanently_rejected_address_is_published_as_bounced(
    desk: Desk, outcome: Outcome, bounces: int
) -> None:
    desk.hear(registered())
    desk.post.planned.append(outcome)
    desk.deliver()
    told = desk.emitted("address_bounced")
    assert len(told) == bounces
    assert [each["email"] for each in told] == [FIRM_EMAIL] * bounces


def test_rejected_firm_document_sends_no_case_notification(desk: Desk) -> None:
    desk.hear(
        DocumentRejected(
            case_id=firm_folder("muffe", "eksempel"),
            document_id="d",
            filename="adk.pdf",
            kind="ANNET",
            reason="encrypted",
        )
    )
    assert desk.deliveries() == []


def test_registrant_gets_the_decision_by_sms_and_mail(known: Desk) -> None:
    who = {name: value for name, value in FIRM.items() if name != "professions"}
    known.hear(approved(revision=3, administrators=["nora"]))
    known.hear(FirmRejected(revision=4, reason="Konkurs", administrators=["nora"], **who))
    known.deliver()
    assert [to for to, _ in known.post.mails] == [NORAS_EMAIL, FIRM_EMAIL] * 2
    (_, yes), (_, no) = known.telephone.texts
    assert "har godkjent foretaket deres" in yes
    assert "har ikke godkjent registreringen" in no


def test_registrant_using_the_firms_address_is_mailed_once(known: Desk) -> None:
    known.know_nora(revision=2, email=FIRM_EMAIL)
    known.hear(approved(revision=3, administrators=["nora"]))
    known.deliver()
    assert [to for to, _ in known.post.mails] == [FIRM_EMAIL]
    assert len(known.telephone.texts) == 1
