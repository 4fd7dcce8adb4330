"""Apply the recipient's notification preferences: no SMS, daily digest, or muted."""

from __future__ import annotations

from collections.abc import Sequence

from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.notify.delivery.rules.daytime import next_digest
from services.notify.delivery.store import preferences
from services.notify.delivery.store.deliveries import NewDelivery


def apply_preferences(work: Work, new: Sequence[NewDelivery], case_id: str) -> list[NewDelivery]:
    """Return the deliveries to send now. Digest items are stored, and muted ones are dropped."""
    people = {each.person_id for each in new if each.person_id}
    chosen = preferences.of(work.session, people) if people else {}
    now: list[NewDelivery] = []
    later: list[NewDelivery] = []
    for each in new:
        wishes = chosen.get(each.person_id or "")
        if wishes is None:
            now.append(each)
        elif case_id in wishes.muted_cases:
            continue
        elif wishes.gathered:
            later += [each] if each.channel == "email" else []
        elif each.channel == "email" or wishes.texts:
            now.append(each)
    preferences.add_digest_items(work.session, [_digest_row(work, each) for each in later])
    return now


def _digest_row(work: Work, new: NewDelivery) -> dict[str, object]:
    return {
        "id": new_id(),
        "told_as": new.row()["dedup_key"],
        "person_id": new.person_id,
        "utility": new.utility,
        "message": new.message,
        "language": new.language,
        "values": dict(new.values),
        "capacity": new.capacity,
        "due_at": next_digest(work.now),
    }
