"""Notifications to firms about their own status, and events about their bounced addresses."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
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
from tests.storage.notify.driver import NORAS_EMAIL, SYSTEM, Driver


def test_firm_is_notified_of_suspension_reinstatement_and_merger(driver: Driver) -> None:
    who = {name: value for name, value in FIRM.items() if name != "professions"}
    driver.consume(approved())
    driver.consume(FirmSuspended(revision=3, reason="Ubetalte gebyr", **who))
    driver.consume(SuspensionLifted(revision=4, **who))
    other = {"into": "sluk", "into_orgnr": "312124718", "into_name": "Sluk AS"}
    merged = FirmMerged(revision=5, **other, **{**who, "emails": FirmEmails(post="p@sluk.example")})
    driver.consume(merged)
    driver.deliver()
    output = [(to, mail.subject) for to, mail in driver.post.mails][1:]
    assert output == [
        (FIRM_EMAIL, "Føretaket er sperra for innsending"),
        (FIRM_EMAIL, "Føretaket kan sende inn igjen"),
        ("p@sluk.example", "To føretak er slått saman"),
        (FIRM_EMAIL, "To føretak er slått saman"),
    ]
    assert "Ubetalte gebyr" in driver.post.mails[1][1].text
    with begin(SYSTEM) as work:
        standing = work.session.scalars(select(FirmStanding)).one()
        assert standing.status == "merged", "it is not told of freezes any more"


def test_a_new_firm_is_told_to_expect_an_answer_in_five_working_days(driver: Driver) -> None:
    before_easter = datetime(2040, 3, 26, 10, tzinfo=UTC)
    driver.later(seconds=(before_easter - clock.now()).total_seconds())
    driver.consume(registered())
    driver.deliver()

    assert "innan 5. april 2040" in driver.post.mails[0][1].text


def test_firm_is_notified_of_the_decision_on_its_new_name(known: Driver) -> None:
    who = {**FIRM, "name": "Muffe AS"}
    who.pop("professions")
    requested: dict[str, Any] = {**who, "wanted": "Fjordby vann"}
    known.consume(FirmNameDecided(revision=3, state="refused", reason="Det er vårt", **requested))
    known.consume(FirmNameDecided(revision=4, state="approved", reason="", **requested))
    known.deliver()
    [refused, approved] = [mail.text for _, mail in known.post.mails]
    assert "Fjordby vann" in refused
    assert "Det er vårt" in refused
    assert "Muffe AS" in approved


def test_firm_is_notified_of_the_decision_on_its_new_profession(known: Driver) -> None:
    who: dict[str, Any] = {**FIRM, "wanted": with_titles(["landmaler", "rorlegger"])}
    who.pop("professions")
    known.consume(
        FirmProfessionsDecided(revision=3, state="refused", reason="Fagbrev manglar", **who)
    )
    known.consume(FirmProfessionsDecided(revision=4, state="approved", reason="", **who))
    known.deliver()
    [refused, approved] = [mail.text for _, mail in known.post.mails]
    assert "Fagbrev manglar" in refused
    assert "Landmålar, Røyrleggjar" in approved


def test_firm_is_mailed_about_its_addresses_and_qualifications(known: Driver) -> None:
    about: dict[str, Any] = {"firm_id": "muffe", "firm_name": "Muffe AS", "language": "nb"}
    link = {"sealed_token": seal("hemmelig"), "expires_at": clock.now() + timedelta(days=7)}
    for purpose, path in (("address", "/foretak/epost?token={token}"), ("confirmation", "/b")):
        issued = {**about, **link, "purpose": purpose, "email": "ny@muffe.example", "path": path}
        known.consume(FirmLinkIssued(**issued))
    proof = {
        **about,
        "qualification_id": "q",
        "title": {"nb": "ADK1-sertifikat", "nn": "ADK1-sertifikat", "en": "ADK1 certificate"},
        "number": "4711",
        "email": FIRM_EMAIL,
    }
    known.consume(QualificationDecided(**proof, state="verified", reason=""))
    known.consume(QualificationDecided(**proof, state="refused", reason="Uleselig"))
    known.consume(QualificationEnding(**proof, days=14, expires_on=date(2027, 1, 31)))
    known.deliver()
    output = [(to, mail.subject) for to, mail in known.post.mails]
    assert sorted(output) == sorted(
        [
            ("ny@muffe.example", "Bekreft e-postadressen til foretaket"),
            ("ny@muffe.example", "Stemmer opplysningene om foretaket fortsatt?"),
            (FIRM_EMAIL, "ADK1-sertifikat er stadfesta"),
            (FIRM_EMAIL, "ADK1-sertifikat er ikkje godteke"),
            (FIRM_EMAIL, "ADK1-sertifikat går ut 31. januar 2027"),
        ]
    )
    [proving] = [mail.text for _, mail in known.post.mails if "Bekreft e-post" in mail.subject]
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
    driver: Driver, outcome: Outcome, bounces: int
) -> None:
    driver.consume(registered())
    driver.post.planned.append(outcome)
    driver.deliver()
    reported = driver.emitted("address_bounced")
    assert len(reported) == bounces
    assert [each["email"] for each in reported] == [FIRM_EMAIL] * bounces


def test_rejected_firm_document_sends_no_case_notification(driver: Driver) -> None:
    driver.consume(
        DocumentRejected(
            case_id=firm_folder("muffe", "eksempel"),
            document_id="d",
            filename="adk.pdf",
            kind="ANNET",
            reason="encrypted",
        )
    )
    assert driver.deliveries() == []


def test_registrant_gets_the_decision_by_sms_and_mail(known: Driver) -> None:
    who = {name: value for name, value in FIRM.items() if name != "professions"}
    known.consume(approved(revision=3, administrators=["nora"]))
    known.consume(FirmRejected(revision=4, reason="Konkurs", administrators=["nora"], **who))
    known.deliver()
    assert [to for to, _ in known.post.mails] == [NORAS_EMAIL, FIRM_EMAIL] * 2
    (_, yes), (_, no) = known.telephone.texts
    assert "har godkjent foretaket deres" in yes
    assert "har ikke godkjent registreringen" in no


def test_registrant_using_the_firms_address_is_mailed_once(known: Driver) -> None:
    known.know_nora(revision=2, email=FIRM_EMAIL)
    known.consume(approved(revision=3, administrators=["nora"]))
    known.deliver()
    assert [to for to, _ in known.post.mails] == [FIRM_EMAIL]
    assert len(known.telephone.texts) == 1
