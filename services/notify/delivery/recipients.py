"""Find who holds a capacity now: when a message is queued, and again whenever it is sent."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from sqlalchemy.orm import Session

from services.notify.delivery.capacities import Capacity
from services.notify.delivery.rules.delivery import Channel
from services.notify.delivery.store import preferences
from services.notify.directory import store as contacts
from services.notify.directory.model import Contact, FirmContact


class RecipientUnknown(Exception):
    """The recipient is not in the directory yet. The event is retried and eventually parked."""


@dataclass(frozen=True)
class Recipient:
    """A recipient's addresses. Channels without an address are skipped.

    Make one only for an address that needs no right, such as a resident's or that of a login code.
    """

    key: str
    """Distinguishes the recipients of one message, as in `person:<id>` or `firm:<id>`."""
    language: str
    email: str = ""
    mobile: str = ""
    person_id: str | None = None
    own: Mapping[str, str] = field(default_factory=dict)
    """Template values that are specific to this recipient."""
    capacity: Capacity | None = None
    revision: int | None = None
    """The revision of the person or firm at which they held the capacity."""

    def address(self, channel: Channel) -> str:
        """Return the recipient's address for the channel, or an empty string."""
        return self.email if channel == "email" else self.mobile


def resolve(
    session: Session, utility: str, to: Iterable[Capacity | Recipient], *, strict: bool = False
) -> list[Recipient]:
    """Return each present holder once, without shared mailboxes that one of the people has.

    With `strict`, raise RecipientUnknown for a firm or member of staff that no event has described.
    A firm's unknown user is an API key, or so new that the firm may as well get the message.
    """
    to = list(to)
    found = [each for each in to if isinstance(each, Recipient)]
    unresolved = [(each, each) for each in to if isinstance(each, Capacity)]
    while unresolved:
        holders = _holders(session, utility, [step for _, step in unresolved], strict=strict)
        pairs, unresolved = zip(unresolved, holders, strict=True), []
        for (capacity, step), held_by in pairs:
            found += [replace(_recipient(x), capacity=capacity, own=capacity.own) for x in held_by]
            if not held_by and step.otherwise:
                unresolved.append((capacity, step.otherwise))
    people = {each.key: each for each in found if each.person_id}
    theirs = {each.email.lower() for each in people.values() if each.email}
    others = {x.key: x for x in found if not x.person_id and x.email.lower() not in theirs}
    return [*people.values(), *others.values()]


def _holders(
    session: Session, utility: str, steps: Sequence[Capacity], *, strict: bool
) -> list[Sequence[Contact | FirmContact]]:
    """Return the holders of each capacity, without its fallback, in few queries for many."""
    named = [each.person_id or _on_case(session, each) for each in steps]
    firm_ids = [each.firm_id for each in steps if each.firm_id and not each.roles]
    people = contacts.people(session, named) if any(named) else {}
    firms = contacts.firms(session, utility, firm_ids) if firm_ids else {}

    def of(step: Capacity, person_id: str) -> Sequence[Contact | FirmContact]:
        if person := people.get(person_id):
            holds = (
                person.active if step.is_own else person.holds(step.roles, utility, step.firm_id)
            )
            return [person] if holds else []
        if not (step.firm_id or step.person_id or step.case_id):
            return _in_role(session, utility, step)
        if step.firm_id in firms and not step.roles:
            return [firms[step.firm_id]]
        if strict and (not step.roles if step.firm_id else step.person_id):
            raise RecipientUnknown
        return []

    return [of(step, person_id) for step, person_id in zip(steps, named, strict=True)]


def _on_case(session: Session, step: Capacity) -> str:
    case = contacts.case_party(session, step.case_id) if step.case_id else None
    if case is None:
        return ""
    if step.firm_id:
        return (case.firm_id == step.firm_id and case.contact_id) or ""
    return case.caseworker_id or ""


def _in_role(session: Session, utility: str, step: Capacity) -> list[Contact]:
    if step.new_work:
        staff = preferences.wanting_new_work(session, utility)
    else:
        staff = contacts.staff_with(session, utility, step.roles)
    return [x for x in staff if x.holds(step.roles, utility) and x.person_id not in step.but]


def _recipient(holder: Contact | FirmContact) -> Recipient:
    if isinstance(holder, FirmContact):
        key = f"firm:{holder.firm_id}"
        return Recipient(key, holder.language, holder.email, revision=holder.revision)
    key, mobile = f"person:{holder.person_id}", holder.mobile or ""
    return Recipient(
        key, holder.language, holder.email, mobile, holder.person_id, revision=holder.revision
    )
