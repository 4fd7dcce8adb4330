"""Notify firms when a freeze window is announced, changed or cancelled, and of exemptions."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from services.cases.contract.events.exemptions import ExemptionGranted
from services.cases.contract.events.freezes import FreezeChanged
from services.chassis.db.work import Work
from services.chassis.i18n import Language, show_datetime
from services.notify.delivery import capacities, links
from services.notify.delivery.capacities import Capacity
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import NO_NUMBER, in_language, word
from services.notify.delivery.store import deliveries
from services.notify.directory import store as contacts
from services.notify.directory.model import Freeze

Values = Callable[[Language], Mapping[str, str]]


def on_freeze_changed(event: FreezeChanged, work: Work) -> None:
    """Store a freeze window and notify firms.

    Changes and cancellations go to every firm notified earlier, even if no longer approved. The
    announcement goes to approved firms that have not had it.
    """
    before = contacts.freeze(work.session, event.freeze_id)
    now = event.starts_at, event.ends_at, event.blocks, event.reason
    is_other = before and (before.starts_at, before.ends_at, before.blocks, before.reason) != now
    facts = {"utility": work.actor.utility, **event.model_dump(mode="json")}
    if not contacts.upsert(work.session, Freeze, facts):
        return
    about = f"{event.freeze_id}:{event.revision}"
    notified = _already_notified(work, event.freeze_id)
    if event.state == "cancelled":
        queue_message(work, "freeze_cancelled", notified, _period(event), about=about)
    if event.state in {"announced", "active"} and is_other:
        queue_message(work, "freeze_moved", notified, _everything(event), about=about)
    if event.state == "announced":
        approved = contacts.approved_firms(work.session, work.actor.utility)
        new = [firm for firm in map(capacities.firm, approved) if firm not in notified]
        queue_message(work, "freeze_announced", new, _everything(event), about=about)


def on_exemption_granted(event: ExemptionGranted, work: Work) -> None:
    """Notify a firm that it, or one of its cases, is exempt from a freeze, with reason and end
    time.
    """
    case = event.case
    queue_message(
        work,
        "exemption_granted",
        [capacities.firm(event.firm_id)],
        lambda language: {
            "what": word("exempted.case", language, number=case.number or NO_NUMBER)
            if case
            else word("exempted.firm", language),
            "until": show_datetime(event.ends_at, language),
            "reason": event.reason,
            "link": links.contractor(f"/saker/{case.case_id}" if case else "/"),
        },
    )


def _already_notified(work: Work, freeze_id: str) -> list[Capacity]:
    causes = [f"{key}:{freeze_id}:" for key in ("freeze_announced", "freeze_moved")]
    keys = deliveries.notified_keys(work.session, causes)
    firms = [key.removeprefix("firm:") for key in keys if key.startswith("firm:")]
    return [*map(capacities.firm, sorted(firms))]


def _everything(event: FreezeChanged) -> Values:
    """Return the template values for a freeze's period, blocked actions and reason."""
    return lambda language: {
        **_period(event)(language),
        "blocks": _list_blocks(event, language),
        "reason": in_language(event.reason, language),
    }


def _period(event: FreezeChanged) -> Values:
    """Return the template values for a freeze's period and the portal link."""
    return lambda language: {
        "starts": show_datetime(event.starts_at, language),
        "ends": show_datetime(event.ends_at, language),
        "link": links.contractor(),
    }


def _list_blocks(event: FreezeChanged, language: Language) -> str:
    """List the blocked actions, as in `nye saker, ettersendinger og bestillinger`."""
    words = [word(f"blocks.{switch}", language) for switch in event.blocks]
    if len(words) < 2:
        return "".join(words)
    return f"{', '.join(words[:-1])} {word('and', language)} {words[-1]}"
