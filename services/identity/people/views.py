"""Shared builders of views and events for people, utilities and qualifications."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from services.chassis.messages import version_of
from services.chassis.norway import mask_phone
from services.identity.catalogue.shared_mailboxes import is_shared
from services.identity.catalogue.trades import title_of
from services.identity.contract.events.qualifications import QualificationEvent
from services.identity.contract.events.utilities import UtilityConfigured
from services.identity.contract.types.users import AccountWarning, StaffRow, UserRow, UserState
from services.identity.contract.types.utilities import TwoFactorPolicy, UtilityView
from services.identity.model.firms import FirmAtUtility, Qualification, Utility
from services.identity.model.people import Person
from services.identity.people.rules.pictures import name_of
from services.identity.store.staff import StaffMember
from services.identity.store.users import FirmUser


def user_row(user: FirmUser) -> UserRow:
    person = user.person
    return UserRow(
        person_id=person.person_id,
        name=person.name,
        email=person.email,
        mobile_hint=mask_phone(person.mobile) if person.mobile else "",
        roles=user.membership.roles,
        firm_id=user.firm.firm_id,
        firm_name=user.firm.name,
        state=_state(user.person, user.membership.locked_at),
        locked_by_utility=user.membership.locked_by_utility,
        seen_at=person.seen_at,
        warnings=warnings_of(person.email, mobile_shared=user.mobile_shared),
        version=version_of({"roles": sorted(user.membership.roles)}),
    )


def staff_row(member: StaffMember) -> StaffRow:
    person = member.person
    return StaffRow(
        person_id=person.person_id,
        name=person.name,
        email=person.email,
        mobile_hint=mask_phone(person.mobile) if person.mobile else "",
        roles=member.staff.roles,
        state=_state(person, member.staff.locked_at),
        seen_at=person.seen_at,
        warnings=warnings_of(person.email, mobile_shared=member.mobile_shared),
        version=version_of({"roles": sorted(member.staff.roles)}),
    )


def warnings_of(email: str, *, mobile_shared: bool = False) -> list[AccountWarning]:
    """Return the warnings for a shared mailbox and for a mobile number already in use."""
    warnings: list[AccountWarning] = []
    if is_shared(email):
        warnings.append("shared_mailbox")
    if mobile_shared:
        warnings.append("mobile_in_use")
    return warnings


def configured_view(utility: Utility) -> UtilityView:
    """Build the view of a utility as configured, without the overrides set in the portal."""
    return UtilityView.model_validate(utility, from_attributes=True)


def configured_columns(view: UtilityView) -> dict[str, Any]:
    """Return a utility view's column values, without the logo, modules and version."""
    return view.model_dump(mode="json", exclude={"logo", "modules_off", "version"})


def utility_view(utility: Utility) -> UtilityView:
    """Build the effective view of a utility, with the overrides set in the portal."""
    view = configured_view(utility).model_copy(update={"logo": name_of(utility.logo_picture)})
    if utility.chosen_duty_phone is not None:
        view = view.model_copy(update={"duty_phone": utility.chosen_duty_phone})
    if utility.chosen_two_factor is not None:
        policy = TwoFactorPolicy.model_validate(utility.chosen_two_factor)
        view = view.model_copy(update={"two_factor": policy})
    return view.model_copy(update={"version": version_of(view.model_dump())})


def utility_configured(utility: Utility) -> UtilityConfigured:
    """Build the `UtilityConfigured` event from a utility's effective configuration."""
    view = utility_view(utility)
    return UtilityConfigured(
        utility_id=view.utility,
        name=view.name,
        short_name=view.short_name,
        duty_phone=view.duty_phone,
        training=view.training,
        contractor_url=view.contractor_url,
        operator_url=view.operator_url,
        coordinate_system=view.coordinate_system,
        professions=view.professions,
        modules_off=list(view.modules_off),
        centre=view.centre,
        letterhead=view.letterhead,
        theme=view.theme,
        logo=utility.logo_picture or "",
    )


def _state(person: Person, locked_at: datetime | None) -> UserState:
    return "active" if person.active and locked_at is None else "locked"


def qualification_event[Q: QualificationEvent](
    event: type[Q], row: Qualification, firm: FirmAtUtility, **facts: Any
) -> Q:
    """Build a qualification event with the firm's name, email address and language."""
    return event(
        firm_id=row.firm_id,
        firm_name=firm.name,
        qualification_id=row.qualification_id,
        title=title_of(row.type),
        number=row.number,
        email=firm.email_post,
        language=firm.language,
        **facts,
    )
