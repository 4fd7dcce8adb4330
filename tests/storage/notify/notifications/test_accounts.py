"""Account security notifications, sent immediately to the address in the event."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from services.chassis import clock
from services.chassis.seal import seal
from services.identity.contract.events.factors import (
    DeviceSeen,
    FactorChanged,
    OwnerEvent,
    PasswordChanged,
    RecoveryCodeUsed,
)
from services.identity.contract.events.secrets import LinkIssued
from services.identity.contract.types.enums import Language
from tests.storage.notify.driver import NORAS_EMAIL, NORAS_MOBILE, Driver, code_issued

SEEN_AT = datetime(2026, 3, 2, 8, 15, tzinfo=UTC)


def happened(language: Language) -> list[tuple[OwnerEvent, str]]:
    owner = {"person_id": "nora", "email": NORAS_EMAIL, "language": language}
    key = FactorChanged.model_validate({**owner, "change": "passkey_added", "name": "Telefonen"})
    codes = FactorChanged.model_validate({**owner, "change": "recovery_codes_made"})
    used = RecoveryCodeUsed.model_validate({**owner, "left": 7, "portal": "contractor"})
    reset = PasswordChanged.model_validate({**owner, "how": "reset", "mobile": NORAS_MOBILE})
    seen = {"device": "Chrome, Windows", "portal": "contractor", "seen_at": SEEN_AT}
    device = DeviceSeen.model_validate({**owner, **seen})
    return [(key, "Telefonen"), (codes, ""), (used, "7"), (reset, ""), (device, "Chrome, Windows")]


@pytest.mark.parametrize("language", ["nb", "nn", "en"])
def test_each_is_mailed_in_the_owners_language(driver: Driver, language: Language) -> None:
    for event, holding in happened(language):
        driver.consume(event)
        driver.deliver()
        to, mail = driver.post.mails[-1]
        assert to == NORAS_EMAIL
        assert holding in mail.text
        assert "{" not in mail.text
    assert len(driver.post.mails) == 5


def test_password_change_is_also_sent_by_sms(driver: Driver) -> None:
    driver.consume(happened("nb")[3][0])
    driver.deliver()
    ((to, words),) = driver.telephone.texts
    assert to == NORAS_MOBILE
    assert words.startswith("Passordet på brukeren din")


@pytest.mark.parametrize("purpose", ["step_up", "mobile"])
def test_each_code_purpose_has_its_own_message(driver: Driver, purpose: str) -> None:
    driver.consume(code_issued().model_copy(update={"purpose": purpose}))
    driver.deliver()
    assert len(driver.telephone.texts) == 1
    assert driver.delivery().message == f"{purpose}_code"


def test_password_reset_link_is_mailed(driver: Driver) -> None:
    issued = LinkIssued(
        person_id="nora",
        purpose="password_reset",
        portal="operator",
        email=NORAS_EMAIL,
        path="/nytt-passord?kode={token}",
        sealed_token=seal("xxTOKENxxTOKENxx"),
        expires_at=clock.now() + timedelta(minutes=30),
        language="nb",
    )
    driver.consume(issued)
    driver.deliver()
    ((_, mail),) = driver.post.mails
    assert "/nytt-passord?kode=xxTOKENxxTOKENxx" in mail.text
    assert "operator." in mail.text
