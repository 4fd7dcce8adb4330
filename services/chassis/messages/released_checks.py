"""Translate the deprecated `seen`, `sure` and flags of releases up to 0.5. Add nothing here."""

from __future__ import annotations

from dataclasses import replace
from typing import Annotated

from pydantic import BaseModel, Field

from services.chassis.messages.checks import Checks
from services.chassis.messages.editing import Edit
from services.chassis.messages.versions import Versioned

Replaced = Annotated[
    bool,
    Field(description="Deprecated: send `confirmed`.", json_schema_extra={"deprecated": True}),
]
DEPRECATED = Field(
    description="Deprecated: send `version_token`.", json_schema_extra={"deprecated": True}
)


class VersionedEdit[Reply: BaseModel](Edit[Reply], Versioned):
    """Base class of the versioned actions that were edits in earlier releases."""

    seen: Annotated[str, DEPRECATED] = Field(default="", max_length=64)


_QUESTIONS = frozenset(
    {
        *("question_open", "nobody_decides", "approvers_away", "owner_may_comment"),
        *("water_off", "turn_on_pending", "somebody_comes", "not_in_order", "work_not_done"),
        *("document_not_sent", "dispensation_open", "far_ahead", "short_notice", "sent_to_firm"),
        *("meter_in_doubt", "meter_answer", "meter_date_early", "meter_job_repeated"),
        *("who_turns_on", "water_stays_off", "odd_time", "longer_outage", "before_window"),
    }
)
"""What `sure` confirms."""
_FLAGS = {
    "check_water": {"water_off", "water_reported_off"},
    "check_turned_on": {"water_off", "turn_on_pending"},
    "check_orders": {"somebody_comes"},
    "check_document": {"document_not_sent"},
    "check_dispensation": {"dispensation_open"},
    "check_meters": {"meter_in_doubt"},
    "check_time": {"longer_outage", "before_window"},
    "check_reasons": {"reasons"},
    "check_survey": {"survey"},
    "check_rules": {"rules"},
    "within_area": {"area"},
    "adds_photos": {"adds_photos"},
    "confirmed_objections": {"objections", "survey"},
    "confirmed_warnings": {"warnings"},
}
"""The checks that a request with such a field gets only if it sets it."""
_ID_LISTS = ("confirmed_objections", "confirmed_warnings")


def checks_of(request: BaseModel) -> Checks:
    """Return the checks that a request gets: all of them with `confirmed` or `version_token`.

    A preview gets those of its `move`, and leaves their questions open.
    """
    given = vars(request)
    if isinstance(move := given.get("move"), BaseModel):
        return replace(checks_of(move), open=[])
    ids = frozenset(x for name in ("confirmed", *_ID_LISTS) for x in given.get(name) or ())
    token, seen = given.get("version_token"), given.get("seen")
    if token or given.get("confirmed") is not None:
        return Checks(ids, open=[], version_token=token, seen=seen)
    flags = {name: given[name] not in (None, False) for name in _FLAGS if name in given}
    only = {*_QUESTIONS}.difference(*(_FLAGS[name] for name in flags))
    only.update(*(_FLAGS[name] for name, is_set in flags.items() if is_set))
    is_sure = given.get("sure") or given.get("with_letters") is not None
    return Checks(ids, frozenset(only - _QUESTIONS if is_sure else only), seen=seen)
