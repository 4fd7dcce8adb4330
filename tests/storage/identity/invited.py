"""Helpers for inviting a person to a firm and accepting the invitation."""

from __future__ import annotations

from typing import Any

from services.chassis.messages import Actor
from services.chassis.seal import unseal
from services.identity.contract.operations.invitations import BeginJoining, InviteUser
from services.identity.contract.types.invitations import InvitationRow
from tests.storage.identity.driver import PASSWORD, Driver

PER, PERS_MOBILE = "per@muffe.example", "+4799900002"
HOURS = 3600


def token(driver: Driver, email: str = PER) -> str:
    """Return the token from the latest invitation e-mailed to an address."""
    sent = [data for data in driver.published("invitation_sent") if data["email"] == email]
    return unseal(sent[-1]["sealed_token"], driver.seal_key)


def invited(driver: Driver, nora: Actor, email: str = PER, **more: Any) -> InvitationRow:
    requested: dict[str, Any] = {"email": email, "roles": ["applicant"], **more}
    return driver.request(InviteUser(**requested), nora)


def joining(secret: str, **changes: Any) -> BeginJoining:
    described = {"name": "Per Pump", "mobile": PERS_MOBILE, "password": PASSWORD, **changes}
    return BeginJoining(token=secret, **described)
