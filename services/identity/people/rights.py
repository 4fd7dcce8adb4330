"""A person's present rights, and the release of what they began under a right that is lost."""

from __future__ import annotations

from sqlalchemy.orm import Session

from services.chassis.db.work import Work
from services.identity.contract.events.firms import FirmAddressReplaced, FirmChanged
from services.identity.contract.events.invitations import InvitationWithdrawn
from services.identity.contract.roles import FIRM_MANAGERS
from services.identity.model.firms import FirmAtUtility
from services.identity.model.people import Person
from services.identity.people import firm_events
from services.identity.people.rules.acting import Acting
from services.identity.store import firms, invitations, people, staff


def rights_of(session: Session, person_id: str) -> dict[Acting, set[str]]:
    """Return the person's roles in each firm and on each staff; nothing if they cannot log in."""
    person = session.get(Person, person_id)
    if person is None or not person.active:
        return {}
    memberships = [each.membership for each in people.firms_of(session, person_id)]
    return {
        **{Acting(x.utility, x.firm_id): {*x.roles} for x in memberships},
        **{Acting(x.utility): {*x.roles} for x in people.positions_of(session, person_id)},
    }


def release(work: Work, person_id: str) -> None:
    """End the invitations, links and requests that the person could no longer make."""
    session = work.session
    rights = rights_of(session, person_id)

    def manages(utility: str, firm_id: str | None) -> bool:
        on_staff = rights.get(Acting(utility), set())
        if not firm_id:
            return "administrator" in on_staff
        in_firm = rights.get(Acting(utility, firm_id), set())
        return "firm_admin" in in_firm or not on_staff.isdisjoint(FIRM_MANAGERS)

    for sent in invitations.list_sent_by(session, person_id, work.now):
        if not manages(sent.utility, sent.firm_id):
            sent.withdrawn_at = work.now
            work.emit(InvitationWithdrawn(invitation_id=sent.invitation_id), utility=sent.utility)
    for change in firms.list_address_changes_by(session, person_id, work.now):
        if "firm_admin" not in rights.get(Acting(change.utility, change.firm_id), ()):
            session.delete(change)
    for asked in staff.list_phone_releases_by(session, person_id):
        if not manages(asked.utility, None):
            session.delete(asked)


def release_address(work: Work, person: Person, known: FirmAtUtility) -> None:
    """Replace a former user's own address, where the firm has given it, with an administrator's.

    Every administrator is notified. Without one, the address stays.
    """
    own, session = person.email.lower(), work.session
    columns = ("email_post", "email_invoice", "email_contact")
    theirs = [each for each in columns if (getattr(known, each) or "").lower() == own]
    members = people.members(session, known.firm_id, known.utility) if theirs else []
    heirs = [each.email for each, roles in members if "firm_admin" in roles]
    if not heirs:
        return
    firm, known = firms.get(session, known.firm_id, known.utility, lock=True)
    for column in theirs:
        setattr(known, column, heirs[0])
    firm_events.emit(work, firm, known, FirmChanged)
    for email in heirs:
        replaced = FirmAddressReplaced(
            firm_id=known.firm_id,
            firm_name=known.name,
            email=email,
            new_email=heirs[0],
            language=known.language,
        )
        work.emit(replaced, utility=known.utility)
