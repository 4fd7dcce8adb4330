"""Notifications to a firm about new and expiring API keys."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from services.identity.contract.events.api_keys import ApiKeyCreated, ApiKeyExpiring
from services.identity.contract.events.firms import FirmApproved
from services.identity.contract.types.firms import FirmEmails
from services.notify.delivery.recipients import RecipientUnknown
from tests.storage.notify.driver import Driver

ENDS = datetime(2027, 9, 17, 8, tzinfo=UTC)
POST = "post@muffe.example"


def approve(driver: Driver, language: str) -> None:
    """Deliver identity's event that the firm is approved."""
    driver.know_nora()
    driver.consume(
        FirmApproved.model_validate(
            {
                "firm_id": "muffe",
                "orgnr": "311153056",
                "name": "Muffe og Kran AS",
                "revision": 1,
                "emails": FirmEmails(post=POST),
                "professions": ["rorlegger"],
                "language": language,
                "note": "",
            }
        )
    )
    driver.deliver()
    driver.post.mails.clear()


def created() -> ApiKeyCreated:
    """Build the event for an API key created by Nora."""
    return ApiKeyCreated(
        key_id="key-1",
        firm_id="muffe",
        name="Rørbok ERP",
        created_by="Nora Muffe",
        scopes=["cases:read"],
        expires_at=ENDS,
    )


def test_firm_is_notified_of_a_new_key_and_its_creator(driver: Driver) -> None:
    approve(driver, "nb")
    driver.consume(created())
    driver.deliver()
    ((to, mail),) = driver.post.mails
    assert (to, mail.subject) == (POST, "Ny API-nøkkel i foretaket")
    for words in (
        "Nora Muffe",
        "Eksempel vann og avløp",
        "17. september 2027",
        "/foretak/api-nokler",
    ):
        assert words in mail.text


def test_firm_is_warned_in_its_language_before_a_key_expires(driver: Driver) -> None:
    approve(driver, "nn")
    expiring = ApiKeyExpiring(key_id="key-1", firm_id="muffe", name="Rørbok ERP", expires_at=ENDS)
    driver.consume(expiring)
    driver.deliver()
    ((to, mail),) = driver.post.mails
    assert to == POST
    assert "Lag ein ny nøkkel" in mail.text


def test_event_for_an_unknown_firm_is_retried(driver: Driver) -> None:
    with pytest.raises(RecipientUnknown):
        driver.consume(created())
