"""Digest e-mails, which list the subject and link of several notifications."""

from __future__ import annotations

from collections.abc import Sequence

from services.chassis.db.wording import wording_at
from services.chassis.db.work import Work
from services.notify.delivery import links
from services.notify.delivery.enqueue import active_person, queue_message
from services.notify.delivery.messages.rendering import email_of
from services.notify.delivery.model.preferences import Gathered
from services.notify.directory import store as contacts
from services.notify.directory.model import Utility


def send(work: Work, gathered: Sequence[Gathered]) -> int:
    """Queue one digest to the recipient's current address; return the number of items in it."""
    if not gathered:
        return 0
    first = gathered[0]
    utility = contacts.find_utility(work.session, first.utility)
    items = "\n\n".join(_line(work, each, utility) for each in gathered)
    queue_message(
        work,
        "digest",
        active_person(work, first.person_id),
        lambda _: {"items": items},
        about=first.id,
        utility=first.utility,
    )
    return len(gathered)


def _line(work: Work, each: Gathered, utility: Utility | None) -> str:
    portals = (utility.contractor_url, utility.operator_url) if utility else ("", "")
    values = {**links.at_utility(each.values, portals), "utility": utility.name if utility else ""}
    wording = wording_at(work.session, each.utility, each.message, each.language, work.now)
    return f"{email_of(each.message, each.language, values, wording).subject}\n{values['link']}"
