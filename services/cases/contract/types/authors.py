"""The base of views that have text which a firm wrote."""

from __future__ import annotations

from pydantic import Field

from services.chassis.messages import Message


class Authored(Message):
    written_by: dict[str, str] = Field(default={}, exclude_if=lambda authors: not authors)
    """The id of the firm that wrote each text, by field, or by paragraph in a checklist item.

    It lacks text by staff, and text from release 0.6 and earlier.
    """


def written_by(firm_id: str, *fields: str) -> dict[str, str]:
    """Return `Authored.written_by` for fields with one author. Staff have no `firm_id`."""
    return dict.fromkeys(fields, firm_id) if firm_id else {}
