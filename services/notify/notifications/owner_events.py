"""Messages to and about a property's owner, and warnings of deemed grants."""

from __future__ import annotations

from services.cases.contract.events.decisions import DeemedGrantWarned
from services.cases.contract.events.endings import CaseClosed
from services.cases.contract.events.owners import OwnerAnswered, OwnerLinkIssued
from services.cases.contract.types.owners import OwnerNews
from services.chassis.db.work import Work
from services.chassis.i18n import Language, last_day, show_date
from services.chassis.messages import is_practice
from services.chassis.seal import unseal
from services.notify.delivery import capacities, enqueue, links
from services.notify.delivery.messages.case_values import Words
from services.notify.delivery.messages.catalogue import word
from services.notify.delivery.recipients import Recipient
from services.notify.notifications.case_events import Notification, contact, handlers
from services.notify.settings import seal_settings

_NEXT_STEP: dict[OwnerNews, str] = {
    "advance_notice": "comment",
    "ordered": "repair",
    "overdue": "repair",
    "resumed": "repair",
    "approved": "appeal",
    "refused": "appeal",
}


def send_owner_link(work: Work, event: OwnerLinkIssued) -> None:
    """Send the link. A firm chooses the recipient, so the message has no text that it wrote."""
    email, mobile = (event.recipient, "") if "@" in event.recipient else ("", event.recipient)
    last_part = "{token}"
    if is_practice(work.actor.utility):  # nothing is sent, and the user also plays the owner
        last_part = unseal(event.sealed, seal_settings().seal_private_key)
    enqueue.queue_message(
        work,
        "owner_asked" if event.asks else "owner_informed",
        [Recipient(f"owner:{event.case_id}", "nb", email, mobile)],
        lambda language: {
            "number": event.number or "",
            "day": show_date(event.expires_at, language),
            "link": links.contractor(f"/eier/{last_part}"),
            **_about(event, language),
        },
        sealed=event.sealed,
        expires_at=event.expires_at,
        case_id=event.case_id,
    )


def _about(event: OwnerLinkIssued, language: Language) -> Words:
    day = show_date(event.due_on or event.expires_at, language)
    if event.asks:
        return {"firm": event.firm.name, "answer_by": day}
    return {
        "outcome": word(f"owner_news.{event.news}", language),
        "next_step": word(f"owner_next.{_NEXT_STEP.get(event.news, 'read')}", language, day=day),
    }


def _deadline(event: DeemedGrantWarned, language: Language) -> Words:
    return {"day": show_date(last_day(event.grant.at), language), "section": event.grant.section}


OWNER_NOTIFICATIONS = (
    Notification(
        CaseClosed,
        "repaired_water_off",
        lambda _event: [capacities.role("zone_operator", "duty_officer")],
        when=lambda x: bool(x.water_off_after),
    ),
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
