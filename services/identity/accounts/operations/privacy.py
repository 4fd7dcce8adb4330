"""RPC operations for exporting and erasing the caller's personal data."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.identity.contract.operations.privacy import EraseMe, ExportMe
from services.identity.contract.types.privacy import (
    ExportedCalendar,
    ExportedEntry,
    ExportedInvitation,
    ExportedPlace,
    ExportedProfile,
    ExportedSession,
    PersonExport,
)
from services.identity.people.access_changes import end_all_memberships
from services.identity.people.account import Account
from services.identity.people.caller import ensure_not_on_hold, ensure_owner
from services.identity.people.store import personal_data
from services.identity.store import people


def export_me(_request: ExportMe, work: Work) -> PersonExport:
    """Export the caller's personal data, except hashes and keys, and audit the export.

    Raises StepUpNeeded in an SSO session.
    """
    ensure_owner(work)
    person = people.get(work.session, work.actor.user_id)
    work.record("data_exported", chain=f"person:{person.person_id}", facts={})
    found = personal_data.collect(work.session, person)
    return PersonExport(
        made_at=work.now,
        profile=ExportedProfile(
            person_id=person.person_id,
            name=person.name,
            email=person.email,
            mobile=person.mobile,
            language=person.language,
            created_at=person.created_at,
            seen_at=person.seen_at,
            mobile_changed_at=person.mobile_changed_at,
            has_password=person.password is not None,
        ),
        places=[*_firms(found), *_staff_positions(found)],
        sessions=[
            ExportedSession(
                portal=session.portal,
                device=session.device,
                opened_at=session.opened_at,
                seen_at=session.seen_at,
                ended_at=session.ended_at,
            )
            for session in found.sessions
        ],
        invitations=[
            ExportedInvitation(
                to=invitation.email,
                roles=list(invitation.roles),
                sent_at=invitation.sent_at,
                invited_by=invitation.inviter_name,
                accepted_at=invitation.accepted_at,
            )
            for invitation in found.invitations
        ],
        calendars=[
            ExportedCalendar(
                utility=address.utility,
                zone=address.zone,
                made_at=address.made_at,
                fetched_at=address.fetched_at,
            )
            for address in found.calendars
        ],
        second_factors=[*(["sms"] if person.mobile else []), *found.factors],
        trail=[
            ExportedEntry(
                at=entry.at,
                tag=entry.tag,
                by=entry.actor.get("name") or entry.actor.get("audience", ""),
                utility=entry.utility,
            )
            for entry in found.audit_entries
        ],
    )


def erase_me(_request: EraseMe, work: Work) -> Nothing:
    """Permanently erase the caller's account.

    Memberships are ended first, so that no firm or utility loses its last administrator. Raises
    OnHold, LockedByUtility, LastAdministrator.
    """
    ensure_owner(work)
    ensure_not_on_hold(work)
    end_all_memberships(work, work.actor.user_id)
    Account.lock(work, work.actor.user_id).erase(work.actor.utility)
    return Nothing()


def _firms(found: personal_data.PersonalData) -> list[ExportedPlace]:
    return [
        ExportedPlace(
            utility=membership.utility,
            firm=name,
            orgnr=orgnr,
            roles=list(membership.roles),
            locked_at=membership.locked_at,
        )
        for membership, name, orgnr in found.memberships
    ]


def _staff_positions(found: personal_data.PersonalData) -> list[ExportedPlace]:
    return [
        ExportedPlace(
            utility=position.utility,
            firm="",
            orgnr="",
            roles=list(position.roles),
            locked_at=position.locked_at,
        )
        for position in found.positions
    ]
