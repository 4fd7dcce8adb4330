"""The incident side of `delivery.paging`: how the outcome of a page affects escalation."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.delivery.model.deliveries import Delivery
from services.notify.incidents import colleagues, pager
from services.notify.incidents.store import escalations


class IncidentPaging:
    """The implementation of `PagingHooks` that updates and escalates incidents."""

    def is_wanted(self, work: Work, delivery: Delivery) -> bool:
        """Return False if the delivery is a page whose incidents have all been acknowledged."""
        return pager.is_wanted(work, delivery)

    def accepted(self, work: Work, delivery: Delivery) -> None:
        """Mark the incident as paged and publish `PageAccepted`."""
        pager.page_accepted(work, delivery)

    def simulated(self, work: Work, delivery: Delivery) -> None:
        """Mark an incident in practice mode as paged, without publishing an event."""
        if delivery.subject is not None:
            by_call = delivery.channel == "call"
            escalations.note_paged(work.session, delivery.subject, work.now, by_call=by_call)

    def failed(self, work: Work, delivery: Delivery) -> None:
        """Escalate immediately, and report a failed handover call to the officer who asked."""
        pager.page_failed(work, delivery)
        colleagues.call_ended(work, delivery)

    def call_ended(self, work: Work, delivery: Delivery) -> None:
        """Escalate an unacknowledged critical incident early, and report a failed handover."""
        pager.call_ended(work, delivery)
        colleagues.call_ended(work, delivery)
