"""The items of a price list, and the calculation of VAT."""

from __future__ import annotations

from services.cases.contract.types.enums import Texts
from services.cases.contract.types.fees import Fee

WASTED_TRIP_TITLE: Texts = {"nb": "Bomtur", "nn": "Bomtur", "en": "Wasted trip"}


def case_item(code: str) -> str:
    """Return the price list's item for a case type."""
    return f"case:{code}"


def order_item(kind: str) -> str:
    return f"order:{kind}"


def with_vat(amount_ore: int, vat_percent: int) -> Fee:
    """Add VAT, rounding half an øre away from zero, so that a credit exactly cancels its charge."""
    vat = (abs(amount_ore) * vat_percent + 50) // 100 * (-1 if amount_ore < 0 else 1)
    return Fee(
        amount_ore=amount_ore, vat_percent=vat_percent, vat_ore=vat, total_ore=amount_ore + vat
    )
