"""Signed challenges for passwordless login.

Every view of the login page asks for a challenge, so one is stored only once it has been answered.
"""

from __future__ import annotations

from datetime import UTC, datetime

from services.chassis import ids
from services.chassis.keyed_hash import keyed_hash, same
from services.identity.contract.errors import PasskeyRefused
from services.identity.contract.types.enums import Portal
from services.identity.people.rules.lifetimes import PASSKEY_CHALLENGE


def new_challenge(portal: Portal, at: datetime) -> str:
    """Return a random challenge with its expiry time and a signature."""
    body = f"{int((at + PASSKEY_CHALLENGE).timestamp())}.{ids.secret()}"
    return f"{body}.{_signature(portal, body)}"


def expiry_of(challenge: str, portal: Portal, at: datetime) -> datetime:
    """Return the expiry time of a valid challenge of the portal. Raises PasskeyRefused."""
    body, _, signature = challenge.rpartition(".")
    if not (challenge.isascii() and same(_signature(portal, body), signature)):
        raise PasskeyRefused
    expires_at = datetime.fromtimestamp(int(body.partition(".")[0]), UTC)
    if expires_at <= at:
        raise PasskeyRefused
    return expires_at


def _signature(portal: Portal, body: str) -> str:
    return keyed_hash("passkey-challenge", f"{portal}:{body}")
