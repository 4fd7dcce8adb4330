"""Seminar e-mail to firms: invitations, reminders and sign-up confirmations."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from services.chassis.db.work import Work
from services.chassis.i18n import Language, show_date, show_time
from services.chassis.keyed_hash import keyed_hash, same
from services.notify.contract.roles import SEMINAR_GUESTS
from services.notify.delivery import capacities, links
from services.notify.delivery.capacities import Capacity
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import in_language, message, word
from services.notify.seminars.model import Seminar, SeminarSignUp, SeminarSlot


def notify_slot(
    work: Work,
    key: str,
    seminar: Seminar,
    slot: SeminarSlot,
    to: Sequence[SeminarSignUp],
    *,
    about: str,
    **more: str,
) -> int:
    """Queue a message about a slot, deduplicated by `about`; return the number of new
    deliveries.
    """
    return queue_message(
        work,
        key,
        [guest(each.contact_id, each.firm_id) for each in to],
        lambda language: {
            "title": in_language(seminar.title, language),
            "when": when(slot, language),
            "place": place(seminar),
            "link": links.contractor(f"/fagdager/{seminar.slug}"),
            **more,
        },
        about=f"{seminar.seminar_id}:{slot.number}:{about}",
        utility=seminar.utility,
    )


def invite(
    work: Work,
    key: str,
    seminar: Seminar,
    slots: Sequence[SeminarSlot],
    firms: Iterable[str],
    *,
    about: str,
) -> int:
    """Queue invitations or reminders with an unsubscribe link; return the number of new
    deliveries.
    """
    utility, named = seminar.utility, message(key).values

    def values(language: Language) -> dict[str, str]:
        whole = {
            "title": in_language(seminar.title, language),
            "note": in_language(seminar.about, language),
            "items": "\n".join(when(slot, language) for slot in slots),
            "place": place(seminar),
            "day": show_date(seminar.answer_by, language, "full"),
            "link": links.contractor(f"/fagdager/{seminar.slug}"),
        }
        return {name: value for name, value in whole.items() if name in named}

    to = [capacities.firm(each, stop_link=_stop_link(utility, each)) for each in firms]
    return queue_message(work, key, to, values, about=about, utility=utility, others_follow=True)


def _stop_link(utility: str, firm_id: str) -> str:
    """Return a signed link that can only unsubscribe this firm from this utility's invitations."""
    whose = f"{utility}.{firm_id}"
    return links.contractor(f"/fagdager/invitasjoner/avslutt/{whose}.{_proof(whose)}")


def whose_invitations(secret: str) -> tuple[str, str] | None:
    """Return the utility and firm id in an unsubscribe token, or None if its signature is
    invalid.
    """
    whose, _, proof = secret.rpartition(".")
    if not same(proof, _proof(whose)):
        return None
    utility, _, firm_id = whose.partition(".")
    return utility, firm_id


def _proof(whose: str) -> str:
    return keyed_hash("seminar_mail", whose)[:32]


def when(slot: SeminarSlot, language: Language) -> str:
    """Format a slot's time, as in `tirsdag 2. mars 2027 kl. 08:00–11:00`."""
    return word(
        "seminar.when",
        language,
        day=show_date(slot.starts_at, language, "full"),
        starts=show_time(slot.starts_at, language),
        ends=show_time(slot.ends_at, language),
    )


def place(seminar: Seminar) -> str:
    """Return the venue's name and address."""
    venue = seminar.venue
    return ", ".join(filter(None, (venue["name"], venue["address"])))


def guest(person_id: str, firm_id: str) -> Capacity:
    """Return the person who writes for a firm about a seminar, or else the firm."""
    return capacities.for_firm(person_id, firm_id, roles=SEMINAR_GUESTS)
