"""Seminar e-mail to firms: invitations, reminders and sign-up confirmations."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from sqlalchemy.orm import Session

from services.chassis.db.work import Work
from services.chassis.i18n import Language, show_date, show_time
from services.chassis.keyed_hash import keyed_hash, same
from services.notify.delivery import links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import in_language, message, word
from services.notify.directory import store as contacts
from services.notify.directory.store import Recipient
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
        contact_recipients(
            work.session, seminar.utility, [(each.contact_id, each.firm_id) for each in to]
        ),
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
    firms: Iterable[Recipient],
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

    to = [replace(each, own={"stop_link": _stop_link(utility, each.key)}) for each in firms]
    return queue_message(work, key, to, values, about=about, utility=utility, others_follow=True)


def _stop_link(utility: str, firm: str) -> str:
    """Return a signed link that can only unsubscribe this firm from this utility's invitations."""
    whose = f"{utility}.{firm.removeprefix('firm:')}"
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


def contact_recipients(
    session: Session, utility: str, who: Sequence[tuple[str, str]]
) -> list[Recipient]:
    """Return a recipient for each (person, firm) pair: the person, or the firm if they have
    left.
    """
    people, firms = ([each[part] for each in who] for part in (0, 1))
    found = contacts.find(session, utility, people=people, firms=firms)
    known = {each.key: each for each in found if each.active}
    recipients = (
        known.get(f"person:{person}") or known.get(f"firm:{firm}") for person, firm in who
    )
    return list(dict.fromkeys(each for each in recipients if each))
