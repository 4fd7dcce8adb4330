"""The extension points of a case. A feature subclasses `Plugin`, and `service.py` registers it.

Every method runs in the case's transaction, for the plugins in their order of registration. An
exception undoes the whole operation. A method is called for every case, so it must recognise the
cases that do not concern it without a query.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING, Any, ClassVar, Literal

from pydantic import BaseModel

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.enums import Status
from services.cases.contract.types.forms import AnswerWarning
from services.cases.contract.types.objections import Objection
from services.cases.model import Case
from services.cases.store import objections
from services.chassis.messages import Event, Question

if TYPE_CHECKING:
    from services.cases.case.guarded import GuardedCase
    from services.cases.case.locked import LockedCase

RuleVerdict = Literal["allow", "wait", "refuse"]


@dataclass(frozen=True)
class Change:
    """A transition that was just applied. The case already has its new status."""

    action: str
    before: Status
    at: datetime
    """When it counts as made, which is earlier than now if staff registered it."""


class Plugin:
    """A feature's part in every case. Override only what the feature needs."""

    objections_sql: ClassVar[str] = ""
    """The feature's kinds of objection, for lists and pages; see `store/objections.py`.

    Before a decision, a page runs the query only for a case that has `PluginData`.
    """

    def on_transition(self, case: LockedCase, change: Change) -> None:
        """React inside a transition. Do not publish events of this case here: use `on_event`."""

    def on_form_changed(self, case: LockedCase, before: dict[str, Any]) -> None:
        """React to changed answers in a case that has been received."""

    def on_event(self, case: LockedCase, event: Event) -> None:
        """React after the case has published an event, or consumed one about a file or letter."""

    def reissue_letter(self, _case: LockedCase, /) -> bool:
        """Write the feature's unposted letter again, and return whether the case has one."""
        return False

    def event_fields(self, _case: GuardedCase, _event: type[CaseEvent], /) -> dict[str, Any]:
        """Return the feature's fields of an event that is about to be published."""
        return {}

    def view_fields(self, _case: GuardedCase, /) -> dict[str, Any]:
        """Return the feature's fields of `CaseView`, as the actor may see them."""
        return {}

    def warnings(self, _case: GuardedCase, /) -> list[AnswerWarning]:
        """Return the answers that the firm must correct or confirm before it submits."""
        return []

    def objections(self, _case: GuardedCase, found: list[Objection], /) -> list[Objection]:
        """Return one case's objections, with whatever `objections_sql` cannot compute."""
        return found

    def questions(self, _case: GuardedCase, _action: str, /) -> list[Question]:
        """Return what the user must confirm before this transition."""
        return []

    def rule_verdict(self, _case: GuardedCase, /) -> RuleVerdict:
        """Return whether a rule may accept the notice now, must wait, or must leave it to staff."""
        return "allow"


@dataclass(frozen=True)
class PluginData[Data: BaseModel]:
    """A plugin's value on the case's row, which it can read without a query."""

    key: str
    model: type[Data]

    def get(self, row: Case) -> Data | None:
        stored = (row.plugin_data or {}).get(self.key)
        return None if stored is None else self.model.model_validate(stored)

    def set(self, row: Case, value: Data | None) -> None:
        stored = value and value.model_dump(mode="json")
        row.plugin_data = {**(row.plugin_data or {}), self.key: stored}


PLUGINS: list[Plugin] = []


def register(*plugins: Plugin) -> None:
    """Set the plugins, in the order in which they are called."""
    PLUGINS[:] = plugins
    objections.PLUGIN_QUERIES[:] = [each.objections_sql for each in plugins if each.objections_sql]
