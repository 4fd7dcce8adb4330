"""The simulated state of the portal's Twilio and Vonage accounts."""

from typing import Literal

from pydantic import BaseModel


class TelephoneAccounts(BaseModel, extra="forbid"):
    """Account state that tests can change. The defaults describe a correct set-up."""

    status: Literal["active", "suspended", "closed"] = "active"
    type: Literal["Full", "Trial"] = "Full"
    balance: float = 100.0
    voice: bool = True
    """Whether the Twilio number has this capability; likewise ``sms``."""
    sms: bool = True
    no_calls_to: list[str] = []
    """Prefixes such as ``+47`` that lack the geo permission; likewise ``no_sms_to``."""
    no_sms_to: list[str] = []
    number: dict[str, str | None] = {}
    """Fields of the IncomingPhoneNumber resource that differ from the correct set-up."""
    other_numbers: list[str] = []
    """Further numbers that may send SMS."""
    vonage_balance: float = 100.0
