"""Decides whether a letter that waits to be posted is still true."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import date
from typing import NamedTuple, get_args

from services.cases.contract.types.enums import Reissued, Status
from services.documents.contract.posting import Overtaken
from services.documents.model import Document

_ANY: frozenset[Status] = frozenset(get_args(Status))
_HANDLED = {"received", "in_progress", "information_requested", "supplemented", "awaiting_approval"}
_ANSWERED = _ANY - _HANDLED - {"withdrawn", "closed_unanswered"}
_ASKED = {"information_requested"}
_APPROVED = {"approved", "approved_with_conditions", "appealed"}
_CLOSED = {"closed", "appealed"}


class Validity(NamedTuple):
    statuses: Collection[str] = _ANY
    """The statuses of the case in which the letter is true."""
    until: Collection[str] = ()
    """The kinds of later entry that make it untrue."""


VALIDITY = {
    "receipt": Validity(_HANDLED, ("receipt", "correct_registration")),
    "interim": Validity({*_HANDLED, "appealed"}, ("extend", "decision", "overturn_decision")),
    "extend": Validity(_HANDLED, ("extend",)),
    "deficiency": Validity(_ASKED, ("deficiency",)),
    "waive_items": Validity(_ASKED, ("deficiency",)),
    "set_answer_date": Validity(_ASKED, ("deficiency", "set_answer_date", "time_granted")),
    "remind": Validity(_ASKED, ("deficiency", "set_answer_date", "time_granted")),
    "closing": Validity({"closed_unanswered"}),
    "decision": Validity(_ANSWERED),
    "statement": Validity(_ANSWERED),
    "acceptance": Validity(_ANSWERED),
    "announce_reversal": Validity(until=("drop_reversal", "reverse_decision")),
    "warn_of_lapse": Validity(_APPROVED, ("warn_of_lapse", "time_granted")),
    "lapse": Validity({"lapsed"}),
    "remind_of_work": Validity(
        {*_APPROVED, "under_construction"}, ("remind_of_work", "time_granted")
    ),
    "remind_of_documentation": Validity(
        {"completion_reported", "documentation_returned"}, ("remind_of_documentation",)
    ),
    "return_documentation": Validity({"documentation_returned"}),
    "remind_of_duty": Validity(_ANSWERED, ("answer_duty", "end_permit")),
    "end_permit": Validity(until=("restore_permit",)),
    "completion": Validity(_CLOSED),
    "close": Validity(_CLOSED),
    "close_unaccepted": Validity(_CLOSED),
    "advance_notice": Validity({"in_progress"}, ("advance_notice", "repair_order")),
    "repair_order": Validity({"in_progress", "appealed"}, ("overturn_decision",)),
}
"""By `Document.letter` or `Document.subject`. Other letters record an event, and stay true."""


def find(
    letter: Document, status: str, entries: Iterable[Document], today: date
) -> Overtaken | None:
    """Return why the letter is no longer true. `entries` are those of its case."""
    validity = VALIDITY.get(letter.letter or letter.subject or "", Validity())
    later = {x.letter or x.subject for x in entries if x.created_at > letter.created_at}
    if status not in validity.statuses or not later.isdisjoint(validity.until):
        return "case_changed"
    return "date_passed" if letter.promised_until and letter.promised_until < today else None


def is_replaceable(letter: Document, status: str, entries: Iterable[Document]) -> bool:
    """Return whether the letter is the newest of a kind that can be written again now."""
    if letter.letter not in get_args(Reissued):
        return False
    validity = VALIDITY[letter.letter or ""]
    later = {x.letter for x in entries if x.created_at > letter.created_at}
    return status in validity.statuses and later.isdisjoint(validity.until)
