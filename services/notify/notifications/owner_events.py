"""Messages to and about a property's owner, and warnings of deemed grants."""

from __future__ import annotations

from services.cases.contract.events.decisions import DeemedGrantWarned
from services.cases.contract.events.owners import OwnerAnswered, OwnerLinkIssued
from services.chassis.db.work import Work
from services.chassis.i18n import Language, last_day, show_date
from services.notify.delivery import enqueue, links
from services.notify.delivery.messages.case_values import Words
from services.notify.directory.store import Recipient
from services.notify.notifications.case_events import Notification, contact
from services.notify.notifications.request_events import handlers


def send_owner_link(work: Work, event: OwnerLinkIssued) -> None:
    """Send the link. A firm chooses the recipient, so the message has no text that it wrote."""
    email, mobile = (event.recipient, "") if "@" in event.recipient else ("", event.recipient)
    enqueue.queue_message(
        work,
        "owner_asked" if event.asks else "owner_informed",
        [Recipient(f"owner:{event.case_id}", "nb", email, mobile)],
        lambda language: {
            "number": event.number or "",
            "day": show_date(event.expires_at, language),
            "link": links.contractor("/eier/{token}"),
        },
        sealed=event.sealed,
        expires_at=event.expires_at,
        case_id=event.case_id,
    )


def _deadline(event: DeemedGrantWarned, language: Language) -> Words:
    return {"day": show_date(last_day(event.grant.at), language), "section": event.grant.section}


OWNER_NOTIFICATIONS = (
    Notification(OwnerAnswered, "owner_objected", contact, when=lambda x: x.state == "objected"),
    Notification(
        OwnerAnswered, "owner_objected_staff", handlers, when=lambda x: x.state == "objected"
    ),
    Notification(
        DeemedGrantWarned,
        "deemed_grant_near",
        handlers,
        _deadline,
        lambda x: not x.grant.has_passed,
    ),
    Notification(
        DeemedGrantWarned, "deemed_grant_passed", handlers, _deadline, lambda x: x.grant.has_passed
    ),
)
