"""Which second factors a login offers, and in which order."""

from __future__ import annotations

from collections.abc import Set

from services.identity.contract.types.enums import FactorMethod, Portal

PREFERRED: dict[Portal, tuple[FactorMethod, ...]] = {
    "contractor": ("sms", "passkey", "totp", "recovery"),
    "operator": ("passkey", "totp", "sms", "recovery"),
}
"""Factor order per portal. Staff get phishing-resistant factors first (NIST SP 800-63B-4, AAL2)."""
MAX_PASSKEYS = 10
REGULAR_FACTORS: frozenset[FactorMethod] = frozenset({"sms", "totp", "passkey"})
"""Regular second factors. Recovery codes are a fallback and do not suffice on their own."""


def methods_to_offer(portal: Portal, available: Set[FactorMethod]) -> list[FactorMethod]:
    """Return the available factors in preferred order; empty if a mobile must be enrolled."""
    if not available & REGULAR_FACTORS:
        return []
    return [method for method in PREFERRED[portal] if method in available]
