"""List what a person holds, before they are removed."""

from __future__ import annotations

from services.chassis.db.trail import ids_acted_on
from services.chassis.db.work import Work
from services.chassis.i18n import show_datetime
from services.chassis.messages.holdings import Holding, Holdings
from services.notify.contract.operations.housekeeping import ListHoldings
from services.notify.delivery.messages.catalogue import in_language
from services.notify.incidents.store import incidents
from services.notify.on_call.roster_changes import next_shifts
from services.notify.seminars.store import seminars
from services.notify.webhooks import store as webhooks


def list_holdings(request: ListHoldings, work: Work) -> Holdings:
    """List sign-ups, shifts, incidents, and the webhooks whose secret the person has seen."""
    session, utility, person_id = work.session, work.actor.utility, request.person_id
    firm_id = request.firm_for(work.actor)
    made = ids_acted_on(session, person_id, "webhook_created", "webhook_secret_rotated")
    owner = work.actor.model_copy(update={"firm_id": firm_id})
    items = [
        Holding(kind="webhook", id=each.webhook_id, label=each.name)
        for each in webhooks.list_of(session, owner)
        if each.webhook_id in made
    ]
    items += [
        Holding(kind="sign_up", id=seminar.slug, label=in_language(seminar.title, "nb"))
        for seminar, sign_up in seminars.list_held_by(session, person_id, work.now)
        if (seminar.utility, sign_up.firm_id) == (utility, firm_id)
    ]
    if not firm_id:
        items += [
            Holding(kind="shift", id=line, label=show_datetime(shift.starts_at, "nb"))
            for line, shift in next_shifts(work, utility, person_id)
        ]
        items += [
            Holding(kind="incident", id=each.reference, label=each.reference)
            for each in incidents.list_held_by(session, person_id)
            if each.utility == utility
        ]
    return Holdings(items=items)
