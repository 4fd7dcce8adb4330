"""Phone number formatting for CSV exports and spoken prompts."""

from __future__ import annotations

from services.chassis.norway import show_phone


def national_phone(phone: str) -> str:
    """Format a phone number nationally, without the plus that spreadsheets read as a formula."""
    try:
        return show_phone(phone)
    except ValueError:
        return phone
