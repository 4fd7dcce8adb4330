"""Commands that overwrite shared data use optimistic concurrency control."""

from __future__ import annotations

import re

from services.chassis.messages import Command, Edit
from services.chassis.messages.contracts import declared_in
from tests.architecture.checks.sources import SERVICES
from tests.architecture.verdict import none_of

CHANGES = re.compile("(Change|Correct|Describe|Mend|Move|Replace|Save|Set|Update|Write)[A-Z]")
"""Name prefixes of commands that overwrite existing data."""
IN_ANOTHER_WAY = {
    "SetChosenColumns": "the last import wins, and its preview shows the stored answers",
    "ChangeOrder": "of an order that has moved on the status says no",
    "MoveOrder": "of an order that has moved on the status says no",
    "CorrectDecision": "a second correction is another letter, and both stay",
    "CorrectInvoiceLine": "adds lines, and a second correction of the same line is refused",
    "CorrectMeter": "adds a fact, and the earlier ones stay in the history",
    "CorrectEntry": "every replaced value is retained and shown beside the form",
    "SetAnswerDate": "the letter, which both read, names the date; each change is told",
    "SaveForm": "a draft is compared field by field, by its `version`",
    "WriteIncidentLog": "adds to a log",
    "WriteShiftNote": "adds to a log",
    "MendLegacyRow": "one administrator imports",
    "ReplaceContact": "one choice, shown to everybody on the case",
    "SetOwnReference": "one value, shown at the top of the case",
    "CorrectParty": "two choices, shown to everybody on the case",
    "ChangePassword": "one's own",
    "SaveView": "one's own",
    "SetPreferences": "one's own",
    "UpdateMe": "one's own",
    "UpdateFirm": "the firm's own; each change is told to the firm",
}
"""Overwriting commands that are not an `Edit`, and why a lost update is impossible or minor."""


def changing() -> dict[str, type[Command]]:  # type: ignore[type-arg]  # of any reply
    """Return every command whose name matches `CHANGES`."""
    return {
        request.__name__: request
        for service in SERVICES
        for request in declared_in(f"services.{service}.contract.operations", Command)
        if CHANGES.match(request.__name__)
    }


def test_overwriting_commands_guard_against_lost_updates() -> None:
    none_of(
        f"{name}: make it an `Edit`, and put `form.seen` in its form"
        for name, request in changing().items()
        if not issubclass(request, Edit) and name not in IN_ANOTHER_WAY
    )


def test_no_exemption_is_stale() -> None:
    known = changing()
    none_of(
        f"{name}: gone, or an `Edit` by now"
        for name in IN_ANOTHER_WAY
        if name not in known or issubclass(known[name], Edit)
    )
