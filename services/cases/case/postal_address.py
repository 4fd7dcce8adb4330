"""The question about a postal address that staff have typed."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import FieldError, Question
from services.chassis.norway import postal_lines


def ask_about_postcode(work: Work, address: str) -> None:
    """Ask unless a line after the first has a number. Some countries have no postcodes."""
    has_postcode = any(each.isdigit() for line in postal_lines(address)[1:] for each in line)
    error = FieldError(field="postal_address", code="postcode_missing")
    work.checks.ask(Question("postcode_missing", not has_postcode and address, error))
