"""Handlers for events published by the notify service."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.identity.firms.store import addresses
from services.identity.people.views import utility_configured
from services.identity.store import invitations, utilities
from services.notify.contract.events.contacts import AddressBounced, ContactPointChanged
from services.notify.contract.events.on_call import OnCallChanged


def on_address_bounced(event: AddressBounced, work: Work) -> None:
    """Flag the firm addresses and invitations that use a bounced email address.

    A flag is cleared when the firm changes the address or the invitation is resent.
    """
    addresses.mark_bounced(work.session, event.email, work.actor.utility, event.at)
    invitations.mark_undelivered(work.session, event.email, work.actor.utility, event.at)


def on_contact_point_changed(event: ContactPointChanged, work: Work) -> None:
    """Use the emergency contact number as the utility's duty phone, overriding the configuration.

    The number appears on every page and in every message.
    """
    if event.purpose != "emergency" or event.removed:
        return
    utility = utilities.find(work.session, event.utility_id, lock=True)
    if utility is None or utility.chosen_duty_phone == event.phone:
        return
    utility.chosen_duty_phone = event.phone
    work.emit(utility_configured(utility), utility=utility.utility)


def on_roster_changed(event: OnCallChanged, work: Work) -> None:
    """Store who has shifts. They work by phone, so their accounts may look unused."""
    utility = utilities.find(work.session, event.utility_id, lock=True)
    if utility is not None and utility.on_call_revision < event.revision:
        utility.on_call, utility.on_call_revision = event.people, event.revision
