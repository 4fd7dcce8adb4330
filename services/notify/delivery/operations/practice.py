"""Show the messages that practice mode would have sent."""

from __future__ import annotations

from collections.abc import Mapping

from services.chassis.db.wording import wording_at
from services.chassis.db.work import Work
from services.chassis.messages import is_practice
from services.notify.contract.errors import NotPractising
from services.notify.contract.operations.practice import ListPracticeMessages
from services.notify.contract.types.practice import PracticeMessage, PracticeMessages
from services.notify.delivery import links
from services.notify.delivery.messages.catalogue import message
from services.notify.delivery.messages.rendering import call_opening, email_of, sms_of
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.store import deliveries
from services.notify.directory import store as contacts
from services.notify.directory.model import Contact, Utility

HIDDEN = "••••••"
"""The mask that replaces a secret code or link token."""


def list_practice_messages(request: ListPracticeMessages, work: Work) -> PracticeMessages:
    """List the messages that practice mode would have sent. Raises NotPractising.

    All recipients are included, because one user plays every role in practice mode.
    """
    utility = work.actor.utility
    if not is_practice(utility):
        raise NotPractising
    sender = contacts.find_utility(work.session, utility)
    rows = deliveries.list_page(work.session, utility, "", request.limit) if sender else ()
    people = contacts.people(work.session, [row.person_id for row in rows if row.person_id])
    return PracticeMessages(items=[_shown(work, row, sender, people) for row in rows if sender])


def _shown(
    work: Work, row: Delivery, sender: Utility, people: Mapping[str, Contact]
) -> PracticeMessage:
    values = _values(row, sender)
    wording = wording_at(work.session, row.utility, row.message, row.language, row.created_at)
    subject = ""
    if row.channel == "email":
        mail = email_of(row.message, row.language, values, wording)
        subject, body = mail.subject, mail.text
    elif row.channel == "sms":
        body = sms_of(row.message, row.language, values, wording)
    else:
        body = call_opening(values)
    known = people.get(row.person_id or "")
    to = known.name if known else row.recipient
    return PracticeMessage(
        channel=row.channel, to=to, subject=subject, body=body, at=row.created_at
    )


def _values(row: Delivery, sender: Utility) -> dict[str, str]:
    portals = (sender.contractor_url, sender.operator_url)
    values = {**links.at_utility(row.values, portals), "utility": sender.name}
    secret = message(row.message).secret
    if secret is None:
        return values
    return {
        **{name: text.replace(f"{{{secret}}}", HIDDEN) for name, text in values.items()},
        secret: HIDDEN,
    }
