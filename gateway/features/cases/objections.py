"""Reads the confirmation of objections from a form on the staff case page.

Opening the page marks the firm's messages as read, after which the cases service no longer counts
them. Each form therefore carries `shown_messages`, so that they must still be confirmed.
"""

from __future__ import annotations

from gateway.ui.forms import PostedForm
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.dialogue import Dialogue
from services.cases.contract.types.objections import Objection
from services.chassis.messages import FieldError, InvalidRequest


def read_confirmation(form: PostedForm) -> list[str]:
    """Return the ids of the confirmed objections. Raises InvalidRequest if a message is missing."""
    confirmed = form.text("confirmed_objections").split()
    if not set(confirmed).issuperset(form.text("shown_messages").split()):
        raise InvalidRequest(
            errors=[FieldError(field="confirmed_objections", code="unread_message")]
        )
    return confirmed


def with_shown_messages(case: CaseView, dialogue: Dialogue | None, form: PostedForm) -> CaseView:
    """Restore the objections of a redisplayed form that have been marked as read since."""
    missing = set(form.text("shown_messages").split()) - {
        each.objection_id for each in case.objections
    }
    restored = [
        Objection(
            objection_id=key, kind="unread_message", by=each.by.name, at=each.at, text=each.text
        )
        for each in (dialogue.items if dialogue else ())
        if (key := f"unread_message:{each.message_id}") in missing
    ]
    return case.model_copy(update={"objections": [*restored, *case.objections]})
