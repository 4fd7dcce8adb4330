"""The optional parts of the portal, which each utility can switch off."""

from __future__ import annotations

from typing import Literal, get_args

Module = Literal[
    "duty_centre",
    "orders",
    "seminars",
    "news",
    "practice",
    "fees",
    "address_alerts",
    "problem_reports",
    "owner_links",
    "staff_cases",
    "repair_orders",
    "meters",
]
MODULES: tuple[Module, ...] = get_args(Module)
Telephony = Literal["sms_and_calls", "sms", "none"]


def unavailable_modules(telephony: Telephony) -> frozenset[Module]:
    """Return the modules that are off for every utility, because the site lacks a provider."""
    return frozenset(() if telephony == "sms_and_calls" else ("duty_centre",))
