"""Signed reply addresses, which route an e-mail reply to its case.

Decision 0039 describes what possession of such an address allows.
"""

from __future__ import annotations

from base64 import b32decode, b32encode

from services.chassis.keyed_hash import keyed_hash, same
from services.notify.settings import mail_settings, mailbox

_ID_BYTES, _PROOF_BYTES = 16, 10
LONGEST_NAME = 64
"""The maximum length of an address's local part (RFC 5321, 4.5.3.1.1)."""


def reply_address(delivery_id: str) -> str:
    """Return a delivery's reply address, or an empty string if subaddressing is unavailable."""
    account, portal = mailbox(), mail_settings().mail_from
    if account is None or not account.subaddresses:
        return ""
    name, _, domain = portal.rpartition("@")
    own = f"{name}+{_token(delivery_id)}"
    return f"{own}@{domain}" if len(own) <= LONGEST_NAME else ""


def delivery_of(address: str) -> str:
    """Return the delivery id in a reply address, or an empty string if the address is invalid."""
    token = address.partition("@")[0].rpartition("+")[2].lower()
    try:
        decoded = b32decode(token.upper() + "=" * (-len(token) % 8))
    except ValueError:
        return ""
    delivery_id = decoded[:_ID_BYTES].hex()
    return delivery_id if same(token, _token(delivery_id)) else ""


def without_reply_address(mail: bytes, delivery_id: str) -> bytes:
    """Mask the secret part of the delivery's reply address, so that the mail can be shared."""
    token = _token(delivery_id).encode()
    mask = b"x" * len(token)
    return mail.replace(token, mask).replace(token.upper(), mask)


def _token(delivery_id: str) -> str:
    """Return the delivery id and its HMAC in base32, lower case because some servers fold case."""
    proof = bytes.fromhex(keyed_hash("mail_answer", delivery_id))[:_PROOF_BYTES]
    return b32encode(bytes.fromhex(delivery_id) + proof).decode().rstrip("=").lower()
