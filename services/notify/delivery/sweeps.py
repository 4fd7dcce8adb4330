"""Periodic tasks of message delivery."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from services.chassis.db.wording import wording_at
from services.chassis.db.work import Work
from services.notify.delivery import links
from services.notify.delivery.enqueue import active_person, queue_message
from services.notify.delivery.messages.rendering import email_of
from services.notify.delivery.model.preferences import Gathered
from services.notify.delivery.store import callbacks, preferences
from services.notify.directory import store as contacts
from services.notify.directory.model import Utility

CALLBACK_RETENTION = timedelta(days=1)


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


def send_digests(work: Work) -> int:
    """Send one person's digest for one utility; return the number of items in it."""
    return send(work, preferences.take_due(work.session, work.now))


def purge_stray_callbacks(work: Work) -> int:
    """Delete old callbacks that never matched a delivery; return the number deleted."""
    return callbacks.delete_early(work.session, work.now - CALLBACK_RETENTION)
