"""What a person holds in the identity service, listed before a removal."""

from __future__ import annotations

from collections.abc import Iterator

from services.chassis.db.trail import ids_acted_on
from services.chassis.db.work import Work
from services.chassis.messages.holdings import Holding, HoldingKind, Holdings
from services.identity.api_keys import store as api_keys
from services.identity.contract.events.api_keys import ApiKeyCreated
from services.identity.contract.operations.housekeeping import ListHoldings
from services.identity.model.people import Person
from services.identity.secret_links import store as screens
from services.identity.store import firms, invitations, users, utilities

Found = Iterator[tuple[HoldingKind, str, str]]


def list_holdings(request: ListHoldings, work: Work) -> Holdings:
    """List pending links, the secrets that the person has made, and other memberships."""
    found = _find(work, request.person_id, request.firm_for(work.actor))
    return Holdings(items=[Holding(kind=kind, id=id, label=label) for kind, id, label in found])


def _find(work: Work, person_id: str, firm_id: str) -> Found:
    session, utility = work.session, work.actor.utility
    for sent in invitations.list_sent_by(session, person_id, work.now):
        if sent.utility == utility and firm_id in ("", sent.firm_id):
            yield "invitation", sent.invitation_id, sent.email
    made = ids_acted_on(session, person_id, ApiKeyCreated.type_name(), "screen_made")
    for key in api_keys.for_owner(session, firm_id or None, utility, work.now):
        if key.key_id in made:
            yield "api_key", key.key_id, key.name
    if not firm_id:
        theirs = (each for each in screens.list_of(session, utility) if each.screen_id in made)
        yield from (("screen", each.screen_id, each.name) for each in theirs)
    elif (firm_id, utility) in users.memberships_of(session, person_id):
        yield from _in_firm(work, session.get_one(Person, person_id), firm_id)


def _in_firm(work: Work, person: Person, firm_id: str) -> Found:
    session, actor = work.session, work.actor
    for change in firms.list_address_changes_by(session, person.person_id, work.now):
        if (change.firm_id, change.utility) == (firm_id, actor.utility):
            yield "address_change", change.purpose, change.email
    if firms.get(session, firm_id, actor.utility)[1].email_post.lower() == person.email.lower():
        yield "firm_address", "post", person.email
    for firm, utility in users.memberships_of(session, person.person_id):
        if actor.audience == "contractor" and firm == firm_id and utility != actor.utility:
            may_end = actor.user_id in users.administrators(session, firm_id, utility)
            name = utilities.get(session, utility).name
            yield "membership" if may_end else "foreign_membership", utility, name
