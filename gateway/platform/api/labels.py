"""A case for API clients: its actions carry a label in the caller's language."""

from __future__ import annotations

from gateway.platform.texts import texts
from services.cases.contract.types.actions import ActionView
from services.cases.contract.types.case import CaseView
from services.chassis.i18n import Language


class LabelledAction(ActionView):
    """A move, what its button says, and whether it is open now."""

    label: str


class LabelledCase(CaseView):
    """A case page."""

    actions: list[LabelledAction]  # type: ignore[assignment]  # a list is invariant; this narrows


def with_labels(case: CaseView, language: Language) -> LabelledCase:
    """The case with labels; the text of an action is `action.<name>`.

    The service's answer was checked when it came, and is not checked again.
    """
    actions = [
        LabelledAction.model_construct(**dict(action), label=action_label(action.name, language))
        for action in case.actions
    ]
    return LabelledCase.model_construct(**{**dict(case), "actions": actions})


def action_label(name: str, language: Language) -> str:
    """What the button of an action says; its name where no text exists yet."""
    key = f"action.{name}"
    return texts().text(key, language) if texts().has(key, language) else name
