"""What identity does when notify tells something."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.identity.firms.store import addresses
from services.identity.people.views import utility_configured
from services.identity.store import invitations, utilities
from services.notify.contract.events.contacts import AddressBounced, ContactPointChanged


def on_address_bounced(event: AddressBounced, work: Work) -> None:
    """The utility's firms that use the address see that nothing arrives, until they change it;
    whoever invited somebody there sees it too, until a new link is sent.
    """
    addresses.mark_bounced(work.session, event.email, work.actor.utility, event.at)
    invitations.mark_undelivered(work.session, event.email, work.actor.utility, event.at)


def on_contact_point_changed(event: ContactPointChanged, work: Work) -> None:
    """The duty centre's number is the utility's own: it stands on every page and in every message,
    whatever a file says.
    """
    if event.purpose != "emergency" or event.removed:
        return
    utility = utilities.find(work.session, event.utility_id, lock=True)
    if utility is None or utility.chosen_duty_phone == event.phone:
        return
    utility.chosen_duty_phone = event.phone
    work.emit(utility_configured(utility), utility=utility.utility)
