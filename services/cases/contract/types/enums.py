"""Enumerations of the cases service."""

from __future__ import annotations

from typing import Literal

Status = Literal[
    "draft",
    "submitted",
    "received",
    "in_progress",
    "information_requested",
    "supplemented",
    "awaiting_approval",
    "approved",
    "approved_with_conditions",
    "statement_given",
    "refused",
    "dismissed",
    "appealed",
    "under_construction",
    "completion_reported",
    "documentation_returned",
    "closed",
    "closed_unanswered",
    "withdrawn",
    "lapsed",
]


WaitingOn = Literal["firm", "utility", "nobody"]


Texts = dict[Literal["nb", "nn", "en"], str]


CaseClass = Literal["application", "notice", "statement", "appeal"]


Topic = Literal["plan", "connect", "work", "meter", "discharge", "mains", "running"]
"""Groups of the catalogue, by the task that the applicant wants to do."""


Effect = Literal["holds", "amends", "replaces", "ends"]
"""What a case does to the case that it names. See docs/related-cases.md."""
Referable = Literal["open", "approved", "decided", "permit"]
"""The stage that a case must have reached before another case can refer to it."""


RuleKind = Literal[
    "order", "within", "past", "sum", "any_of", "equal", "waited", "recent", "at_most"
]
"""Kinds of cross-field validation rule; see `FormRule`."""


FieldType = Literal[
    "text", "long_text", "number", "date", "yes_no", "choice", "choices", "properties",
    "orgnr", "email", "mobile", "attachment", "rows", "case", "line", "area",
]  # fmt: skip


Severity = Literal["minor", "major"]


Outcome = Literal["approved", "approved_with_conditions", "refused", "dismissed"]


Switch = Literal["new_cases", "supplements", "orders"]


OrderKind = Literal[
    "shut_off", "turn_on", "tapping", "connection", "inspection", "meter", "flushing"
]
"""Kinds of work order: work by the utility's crews on its network, or an open-trench inspection."""


OrderStatus = Literal[
    "sent",
    "accepted",
    "planned",
    "told",
    "started",
    "done",
    "not_in_order",
    "rejected",
    "cancelled",
    "postponed",
]
"""Statuses of a work order.

`accepted` has a time window but no crew yet; `told` means that affected residents have been
notified.
"""


ItemStatus = Literal["missing", "delivered", "returned", "approved"]
"""Statuses of a final documentation item."""


FreezeState = Literal["planned", "announced", "active", "ended", "cancelled"]


DeficiencyReason = Literal[
    "missing",
    "incomplete",
    "illegible",
    "outdated",
    "contradicts",
    "not_to_norm",
    "not_signed",
    "wrong_property",
    "other",
]
"""Reasons for a deficiency item, counted in statistics per case type and form step."""


AppealState = Literal["in_time", "late", "admitted", "sent_on", "withdrawn"]


AppealStep = Literal[
    "admitted", "rejected", "withdrawn", "sent_on", "upheld", "overturned", "cancelled", "timely"
]


FaultCode = Literal[
    "not_yaml", "not_a_mapping", "missing", "unknown_key", "wrong_value", "unknown_block",
    "unknown_attachment", "unknown_list", "unknown_number", "stands_twice", "language_missing",
    "too_large",
    "help_missing", "no_earlier_field", "not_a_decider", "no_values", "impossible_value",
    "choices_misplaced", "kind_misplaced", "limits_misplaced", "columns_misplaced",
    "column_conditions", "refers_misplaced", "minimum_over_maximum", "required_twice",
    "no_property", "no_time_zone", "closes_before_opens", "appeal_halfway", "rule_field",
    "rule_kind", "version_reserved", "version_taken", "version_not_newer",
    "quick_unknown_field", "quick_field_type", "quick_hidden", "quick_preset", "quick_scan",
    "quick_scan_into", "touches_misplaced", "unknown_layer", "not_utf8", "repeated_key",
    "impossible_date", "role_misplaced", "role_alone", "leads_misplaced", "unknown_type",
    "approval_unreachable", "approval_waits", "approval_class", "approval_without_work",
    "role_without_work",
]  # fmt: skip
"""Codes of validation errors in a case type definition."""


ChangeKind = Literal[
    "field_added", "field_removed", "field_moved", "type_changed", "now_required",
    "no_longer_required", "conditions_changed", "choices_changed", "limits_changed",
    "words_changed", "rules_changed", "terms_changed",
]  # fmt: skip
"""Kinds of difference between two versions of a case type."""


VersionState = Literal["current", "scheduled", "earlier"]
"""States of a published case type version; new cases use the `current` version."""

DueKind = Literal[
    "reply",
    "documentation",
    "correction",
    "work",
    "compliance",
    "question",
    "redelivery",
    "refusal",
    "reversal",
]
"""What a case's `due_at` is for.

The applicant must answer a deficiency letter, deliver or correct documentation, report the work
as completed, or comply with a repair order. Staff must answer a question, check a redelivered item,
settle work that a refused dispensation holds, or settle an announced reversal.
"""
FirmTask = Literal[
    "question",
    "deficiency",
    "correction",
    "documentation",
    "work",
    "owner_waiting",
    "owner_objected",
    "new_time",
    "warn_neighbours",
]
"""What a firm must do on a case: answer the utility's question, answer a deficiency letter, correct
returned documentation or a failed inspection, deliver the documentation of completed work,
document approved work and report it as completed; get the owner's confirmation, or settle the
owner's objection; choose a new time for an order, or notify those who will lose their water.
"""
RepairStage = Literal["advance_notice", "ordered", "overdue", "appealed", "fulfilled", "revoked"]
EffectStage = Literal["held", "replaced", "ended"]
Stage = Literal[RepairStage, "not_accepted", EffectStage]
"""A finer name for a status: a repair order's stage, a notice that was closed unaccepted, work that
must wait for another case, or a permit that no longer applies.
"""
StaffChannel = Literal["paper", "email", "in_person"]
IntakeChannel = Literal["one_page", StaffChannel]

Reissued = Literal["receipt", "deficiency", "advance_notice"]
"""The letters that can be written again, with today's facts and a new deadline."""

HandlingStage = Literal["untaken", "handling", "firm", "opinion", "approval"]
"""What a case waits for on a day between its receipt and its answer."""
Figure = Literal["received", "answered", "after_deadline", "backlog", HandlingStage]
"""A figure of the statistics whose cases can be listed."""
