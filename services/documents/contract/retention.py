"""Types and errors of retention rules and disposal."""

from __future__ import annotations

from datetime import datetime

from services.chassis.messages import Message, Refusal


class RetentionRuleView(Message):
    """A proposed or approved rule, with the number of cases that it reaches today."""

    rule_id: str
    type: str
    years: int
    basis: str
    proposed_at: datetime
    proposed_by: str
    is_own: bool
    """Whether the caller proposed the rule, and so cannot approve it."""
    approved_at: datetime | None
    approved_by: str | None
    due: int
    """Cases that are old enough and that the archive has confirmed."""
    held: int
    """Cases that are old enough, but unconfirmed or part of an open access request."""


class RetentionRules(Message):
    """The utility's proposed rules and rules in force. Types without a rule are retained."""

    items: list[RetentionRuleView]


class DisposalView(Message):
    """A case that was deleted from the portal."""

    number: str
    type: str
    years: int
    basis: str
    archive_number: str
    documents: int
    disposed_at: datetime


class Disposals(Message):
    """A page of the disposal log, newest first."""

    items: list[DisposalView]
    next: str | None = None


class RetentionRuleNotFound(Refusal):
    """The rule does not exist, or has been replaced or ended."""

    kind = "not_found"


class OwnRetentionRule(Refusal):
    """The person who proposed a rule cannot approve it."""
