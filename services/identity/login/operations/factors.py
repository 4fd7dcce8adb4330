"""RPC operations on the caller's second factors.

A change ends other sessions and notifies the owner.
"""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.chassis.norway import mask_phone
from services.identity.contract.errors import FactorExists, LastFactor, TooManyPasskeys
from services.identity.contract.operations.factors import (
    AddPasskey,
    BeginPasskey,
    BeginTotp,
    ConfirmTotp,
    GetFactors,
    ListPasskeys,
    MakeRecoveryCodes,
    RemovePasskey,
    RemoveTotp,
    RenamePasskey,
)
from services.identity.contract.types.factors import (
    AnsattportenStatus,
    FactorsView,
    NewRecoveryCodes,
    NewTotp,
    PasskeyOptions,
    PasskeyRow,
    PasskeyRows,
)
from services.identity.login.model.factors import Passkey
from services.identity.login.passkey_exchange import PasskeyExchange
from services.identity.login.rules import totp
from services.identity.login.rules.codes import RECOVERY_CODES, new_recovery_code
from services.identity.login.rules.factors import MAX_PASSKEYS, REGULAR_FACTORS, methods_to_offer
from services.identity.login.store import ansattporten_links, at_rest, factors, passkeys, totps
from services.identity.people.account import Account
from services.identity.people.caller import ensure_not_on_hold, own_session
from services.identity.people.rules.lifetimes import TOTP_SETUP, step_up_expiry
from services.identity.settings import identity_settings
from services.identity.store import guards, people


def get_factors(request: GetFactors, work: Work) -> FactorsView:
    """Return the caller's login methods, passkeys and number of unused recovery codes."""
    session = own_session(work)
    person = people.get(work.session, session.person_id)
    available = factors.available_factors(work.session, person.person_id, session.portal)
    app = totps.of_person(work.session, person.person_id)
    return FactorsView(
        methods=methods_to_offer(session.portal, available),
        mobile_hint=mask_phone(person.mobile) if person.mobile else "",
        totp_since=app.confirmed_at if app else None,
        passkeys=[_row(key) for key in passkeys.of_person(work.session, person.person_id)],
        recovery_left=factors.recovery_codes_left(work.session, person.person_id),
        has_password=person.password is not None,
        stepped_up_until=step_up_expiry(session.opened_at, session.stepped_up_at),
        held_until=person.held_until,
        ansattporten=_ansattporten_status(work, request.utility or session.utility),
    )


def begin_totp(request: BeginTotp, work: Work) -> NewTotp:
    """Generate a TOTP key, or reuse the pending one so that a reload keeps the QR code valid.

    Raises OnHold, and FactorExists if an authenticator app is active and is not to be replaced.
    """
    ensure_not_on_hold(work)
    person = people.lock(work.session, work.actor.user_id)
    found = totps.of_person(work.session, person.person_id)
    if found is not None and found.confirmed_at is not None:
        if not request.replace:
            raise FactorExists
        key = totps.begin_replacement(found, work.now)
    elif found is not None and work.now < found.begun_at + TOTP_SETUP:
        key = at_rest.decrypt(person.person_id, found.sealed_key)
    else:
        key = totp.new_key()
        totps.begin(work.session, person.person_id, key, work.now)
    issuer = identity_settings().issuer
    return NewTotp(secret=key, uri=totp.provisioning_uri(key, account=person.email, issuer=issuer))


def confirm_totp(request: ConfirmTotp, work: Work) -> Nothing:
    """Activate the authenticator app by verifying its first code.

    Raises OnHold, FactorNotFound if none is being set up, WrongCode, TooManyTries.
    """
    ensure_not_on_hold(work)
    person_id = work.actor.user_id
    with guards.counted_try(work.session, guards.code_subject(person_id), work.now):
        found = totps.of_person(work.session, people.lock(work.session, person_id).person_id)
        if found is not None and found.confirmed_at is not None:
            totps.confirm_replacement(found, request.code, work.now)
        else:
            totps.use(work.session, person_id, request.code, work.now, first=True)
    _caller(work).change_factor("totp_added")
    return Nothing()


def remove_totp(_request: RemoveTotp, work: Work) -> Nothing:
    ensure_not_on_hold(work)
    totps.remove(work.session, work.actor.user_id)
    _ensure_factor_remains(work)
    _caller(work).change_factor("totp_removed")
    return Nothing()


def list_passkeys(_request: ListPasskeys, work: Work) -> PasskeyRows:
    """List the caller's passkeys for both portals, newest first."""
    keys = passkeys.of_person(work.session, work.actor.user_id)
    return PasskeyRows(items=[_row(key) for key in keys])


def begin_passkey(_request: BeginPasskey, work: Work) -> PasskeyOptions:
    """Create a passkey registration challenge bound to this session.

    Raises OnHold.
    """
    ensure_not_on_hold(work)
    return _new_passkey(work).options_for_adding()


def add_passkey(request: AddPasskey, work: Work) -> PasskeyRow:
    """Verify the authenticator's response and register the passkey for this portal.

    Raises OnHold, PasskeyRefused, TooManyPasskeys.
    """
    ensure_not_on_hold(work)
    exchange = _new_passkey(work)
    if len(passkeys.of_person(work.session, work.actor.user_id)) >= MAX_PASSKEYS:
        raise TooManyPasskeys(most=MAX_PASSKEYS)
    key = exchange.add(request.name, request.credential)
    _caller(work).change_factor("passkey_added", key.name)
    return _row(key)


def rename_passkey(request: RenamePasskey, work: Work) -> PasskeyRow:
    key = passkeys.get(work.session, work.actor.user_id, request.passkey_id)
    key.name = request.name
    return _row(key)


def remove_passkey(request: RemovePasskey, work: Work) -> Nothing:
    ensure_not_on_hold(work)
    key = passkeys.get(work.session, work.actor.user_id, request.passkey_id)
    passkeys.remove(work.session, key)
    _ensure_factor_remains(work)
    _caller(work).change_factor("passkey_removed", key.name)
    return Nothing()


def make_recovery_codes(_request: MakeRecoveryCodes, work: Work) -> NewRecoveryCodes:
    """Generate ten recovery codes, replacing any earlier ones. They are returned only once.

    Raises OnHold.
    """
    ensure_not_on_hold(work)
    made = [new_recovery_code() for _ in range(RECOVERY_CODES)]
    factors.replace_recovery_codes(work.session, work.actor.user_id, made, work.now)
    _caller(work).change_factor("recovery_codes_made")
    return NewRecoveryCodes(codes=made)


def _caller(work: Work) -> Account:
    return Account(work, people.get(work.session, work.actor.user_id))


def _ansattporten_status(work: Work, utility: str) -> AnsattportenStatus | None:
    link = ansattporten_links.of_person(work.session, work.actor.user_id, utility)
    offered = identity_settings().ansattporten_of(utility) is not None
    if work.actor.audience != "contractor" or not (offered or link):
        return None
    return AnsattportenStatus(
        offered=offered,
        linked_at=link.linked_at if link else None,
        used_at=link.used_at if link else None,
    )


def _new_passkey(work: Work) -> PasskeyExchange:
    session = own_session(work)
    person = people.get(work.session, session.person_id)
    return PasskeyExchange(work, person, session.portal, "adding", session.session_id)


def _ensure_factor_remains(work: Work) -> None:
    """Raise LastFactor if the caller has no second factor left other than recovery codes."""
    work.session.flush()
    portal = own_session(work).portal
    if not factors.available_factors(work.session, work.actor.user_id, portal) & REGULAR_FACTORS:
        raise LastFactor


def _row(key: Passkey) -> PasskeyRow:
    return PasskeyRow(
        passkey_id=key.passkey_id,
        portal=key.portal,
        name=key.name,
        added_at=key.added_at,
        used_at=key.used_at,
        needs_password=not key.verifies_user,
    )
