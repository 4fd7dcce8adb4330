"""RPC operations for Ansattporten, which authenticates a user but never grants access."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.identity.contract.errors import (
    AnsattportenNotLinked,
    FactorNotFound,
    NotInRepresentedFirm,
)
from services.identity.contract.events.sessions import LoginRefused
from services.identity.contract.operations.ansattporten import (
    BeginAnsattportenLink,
    BeginAnsattportenLogin,
    CompleteAnsattportenLink,
    CompleteAnsattportenLogin,
    GetAnsattportenLogout,
    UnlinkAnsattporten,
)
from services.identity.contract.types.login import OpenedSession
from services.identity.contract.types.login_provider import ProviderLogout, SentToProvider
from services.identity.login import ansattporten_flow
from services.identity.login.admission import ensure_admitted, record_unknown
from services.identity.login.ansattporten_flow import Authenticated
from services.identity.login.pending_login import LoginContext, PendingLogin
from services.identity.login.store import ansattporten_links
from services.identity.model.firms import Firm
from services.identity.people.account import Account
from services.identity.people.caller import ensure_not_on_hold, own_session
from services.identity.store import enhetsregisteret, people


def begin_ansattporten_login(request: BeginAnsattportenLogin, work: Work) -> SentToProvider:
    return ansattporten_flow.begin(work, request.utility, request.language)


def complete_ansattporten_login(request: CompleteAnsattportenLogin, work: Work) -> OpenedSession:
    """Open a session for the linked account. It is never remembered: Digdir limits idle time.

    Raises LoginExpired, AnsattportenDenied, AnsattportenUnavailable, AnsattportenNotLinked,
    NotInRepresentedFirm, BlockedByFirm, LoginNotAllowed.
    """
    identity = ansattporten_flow.finish(work, request.callback)
    utility = identity.client.utility
    link = ansattporten_links.find(work.session, identity.subject_hash)
    if link is None:
        record_unknown(work, identity.subject_hash, "contractor", utility)
        raise AnsattportenNotLinked
    person = people.get(work.session, link.person_id)
    ensure_admitted(work, person, "contractor", utility)
    firm_id = _represented_firm(work, link.person_id, identity) if identity.client.resource else ""
    link.used_at = work.now
    context = LoginContext("contractor", utility, firm_id)
    return PendingLogin.complete(work, person, context, request.caller, "ansattporten")


def get_ansattporten_logout(request: GetAnsattportenLogout, work: Work) -> ProviderLogout:
    return ProviderLogout(address=ansattporten_flow.logout_url(work, request.utility))


def begin_ansattporten_link(request: BeginAnsattportenLink, work: Work) -> SentToProvider:
    ensure_not_on_hold(work)
    actor = work.actor
    return ansattporten_flow.begin(work, request.utility, actor.language, link_to=actor.session_id)


def complete_ansattporten_link(request: CompleteAnsattportenLink, work: Work) -> Nothing:
    """Link the identity to the caller's account, end the other sessions and notify the owner.

    Raises LoginExpired, AnsattportenDenied, AnsattportenUnavailable, AnsattportenInUse.
    """
    identity = ansattporten_flow.finish(work, request.callback, link_to=work.actor.session_id)
    person_id, utility = own_session(work).person_id, identity.client.utility
    ansattporten_links.save(work.session, person_id, utility, identity.subject_hash, work.now)
    Account(work, people.get(work.session, person_id)).change_factor("ansattporten_linked")
    return Nothing()


def unlink_ansattporten(_request: UnlinkAnsattporten, work: Work) -> Nothing:
    person = people.get(work.session, work.actor.user_id)
    if not ansattporten_links.remove(work.session, person.person_id):
        raise FactorNotFound
    Account(work, person).change_factor("ansattporten_unlinked")
    return Nothing()


def _represented_firm(work: Work, person_id: str, identity: Authenticated) -> str:
    """Return the id of the user's firm that they chose. Raises NotInRepresentedFirm.

    Ansattporten offers both a main unit and its sub-units, and a firm may have registered either.
    """
    utility = identity.client.utility
    members = [x for x in people.firms_of(work.session, person_id) if x.firm.utility == utility]
    registered = {each.orgnr: each.firm.firm_id for each in members}
    main_units = {
        work.session.get_one(Firm, firm_id).main_orgnr: firm_id for firm_id in registered.values()
    }
    for orgnr in sorted(identity.orgnrs):
        found = registered.get(orgnr) or main_units.get(orgnr)
        if firm_id := found or registered.get(_main_unit_of(work, orgnr)):
            return firm_id
    work.emit(LoginRefused(person_id=person_id, portal="contractor", why="locked"), utility=utility)
    raise NotInRepresentedFirm


def _main_unit_of(work: Work, orgnr: str) -> str:
    """Return a sub-unit's main unit; empty for other numbers, and while the register is down."""
    known = enhetsregisteret.recent_answer(work.session, orgnr, work.now)
    return (known or enhetsregisteret.look_up(orgnr)).main_orgnr
