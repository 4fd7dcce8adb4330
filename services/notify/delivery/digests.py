"""The daily digest of the notifications that a user has chosen to get together."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from services.chassis.db.wording import wording_at
from services.chassis.db.work import Work
from services.notify.delivery import capacities, links
from services.notify.delivery.capacities import Capacity
from services.notify.delivery.enqueue import queue_message, readdress
from services.notify.delivery.messages.catalogue import message
from services.notify.delivery.messages.rendering import email_of
from services.notify.delivery.model.preferences import Gathered
from services.notify.delivery.rules.delivery import DEFAULT_LIFETIME
from services.notify.delivery.store import preferences
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.directory import store as contacts


def send(work: Work, gathered: Sequence[Gathered]) -> int:
    """Queue one person's items as one mail for each firm and utility; return the number of items.

    An item to which the person has lost the right goes to its present holder.
    """
    digests: defaultdict[tuple[str, str], list[Gathered]] = defaultdict(list)
    for each in gathered:
        if readdress(work, _as_delivery(work, each)):
            digests[each.utility, _capacity(each).firm_id].append(each)
    for items in digests.values():
        _queue(work, items)
    return len(gathered)


def pass_on(work: Work, person_id: str) -> None:
    """Send the items to which the person has lost the right to their present holders."""
    for each in preferences.lock_gathered(work.session, person_id):
        if not readdress(work, _as_delivery(work, each)):
            work.session.delete(each)


def _queue(work: Work, items: Sequence[Gathered]) -> None:
    first, lines = items[0], "\n\n".join(_line(work, each) for each in items)
    held = _capacity(first)
    to = held.model_copy(update={"person_id": first.person_id, "otherwise": held})
    values = {"items": lines}
    queue_message(work, "digest", [to], lambda _: values, about=first.id, utility=first.utility)


def _capacity(item: Gathered) -> Capacity:
    return Capacity.model_validate(item.capacity or capacities.account(item.person_id))


def _as_delivery(work: Work, item: Gathered) -> NewDelivery:
    key = f"person:{item.person_id}"
    return NewDelivery(
        cause=item.told_as.removesuffix(f":{key}:email"),
        to=key,
        utility=item.utility,
        channel="email",
        message=item.message,
        urgency=message(item.message).urgency,
        recipient="",
        language=item.language,
        values=item.values,
        trace=work.trace,
        capacity=_capacity(item).stored(),
        expires_at=work.now + DEFAULT_LIFETIME,
    )


def _line(work: Work, each: Gathered) -> str:
    utility = contacts.find_utility(work.session, each.utility)
    portals = (utility.contractor_url, utility.operator_url) if utility else ("", "")
    values = {**links.at_utility(each.values, portals), "utility": utility.name if utility else ""}
    wording = wording_at(work.session, each.utility, each.message, each.language, work.now)
    return f"{email_of(each.message, each.language, values, wording).subject}\n{values['link']}"
