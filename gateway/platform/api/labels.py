"""Case responses for API clients, with action labels in the caller's language."""

from __future__ import annotations

from gateway.platform.texts import texts
from services.cases.contract.types.actions import ActionView
from services.cases.contract.types.case import CaseView
from services.chassis.i18n import Language


class LabelledAction(ActionView):
    """An action on a case, with its button label and whether it is currently available."""

    label: str


class LabelledCase(CaseView):
    """A case, with a translated label on each action."""

    actions: list[LabelledAction]  # type: ignore[assignment] # narrows an invariant list


def with_labels(case: CaseView, language: Language) -> LabelledCase:
    """Add translated action labels to a case, without validating the service's reply again."""
    actions = [
        LabelledAction.model_construct(**vars(action), label=action_label(action.name, language))
        for action in case.actions
    ]
    return LabelledCase.model_construct(**{**vars(case), "actions": actions})


def action_label(name: str, language: Language) -> str:
    """Return an action's button label (`action.<name>`), or its name if there is no translation."""
    key = f"action.{name}"
    return texts().text(key, language) if texts().has(key, language) else name
