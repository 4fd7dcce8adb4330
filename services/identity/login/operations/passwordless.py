"""RPC operations for logging in with a passkey alone (WebAuthn discoverable credentials)."""

from __future__ import annotations

import json

import webauthn
from webauthn.helpers import bytes_to_base64url, parse_client_data_json
from webauthn.helpers.structs import AuthenticationCredential, UserVerificationRequirement

from services.chassis.db.work import Work
from services.identity.contract.errors import PasskeyNeedsPassword, PasskeyRefused, PasskeyUnknown
from services.identity.contract.events.sessions import LoginRefused
from services.identity.contract.operations.login import AskPasswordlessChallenge, LogInWithPasskey
from services.identity.contract.types.enums import Portal
from services.identity.contract.types.factors import PasskeyOptions
from services.identity.contract.types.login import OpenedSession
from services.identity.login.admission import ensure_admitted, record_unknown
from services.identity.login.model.factors import Passkey
from services.identity.login.passkey_exchange import (
    MALFORMED_RESPONSE_ERRORS,
    TIMEOUT_MS,
    parse_assertion,
    relying_party,
    verify_assertion,
)
from services.identity.login.pending_login import LoginContext, PendingLogin
from services.identity.login.rules import challenges
from services.identity.login.store import passkeys
from services.identity.store import guards, people, utilities


def ask_passwordless_challenge(request: AskPasswordlessChallenge, work: Work) -> PasskeyOptions:
    """Create a challenge that names no account and requires user verification."""
    options = webauthn.generate_authentication_options(
        rp_id=relying_party(request.portal),
        challenge=challenges.new_challenge(request.portal, work.now).encode(),
        timeout=TIMEOUT_MS,
        user_verification=UserVerificationRequirement.REQUIRED,
    )
    return PasskeyOptions(public_key=json.loads(webauthn.options_to_json(options)))


def log_in_with_passkey(request: LogInWithPasskey, work: Work) -> OpenedSession:
    """Open a session for the passkey's owner, if the passkey verified them.

    Failures count towards the same limit as for a passkey that is used as a second factor. Raises
    PasskeyUnknown, PasskeyRefused, PasskeyNeedsPassword, TooManyTries, BlockedByFirm,
    LoginNotAllowed.
    """
    portal, utility = request.portal, utilities.get(work.session, request.utility).utility
    assertion = parse_assertion(request.credential)
    challenge = _spend_challenge(work, assertion, portal)
    credential_id = bytes_to_base64url(assertion.raw_id)
    key = passkeys.find(work.session, portal, credential_id)
    if key is None:
        record_unknown(work, credential_id, portal, utility)
        raise PasskeyUnknown
    try:
        _verify_both_factors(work, key, assertion, challenge)
    except PasskeyRefused, PasskeyNeedsPassword:
        refused = LoginRefused(person_id=key.person_id, portal=portal, why="factor")
        work.emit(refused, utility=utility)
        raise
    person = people.get(work.session, key.person_id)
    ensure_admitted(work, person, portal, utility)
    context = LoginContext(portal, utility, request.firm_id, remember=request.remember)
    return PendingLogin.complete(work, person, context, request.caller, "passwordless")


def _spend_challenge(work: Work, assertion: AuthenticationCredential, portal: Portal) -> bytes:
    """Consume and return the challenge that the assertion answers. Raises PasskeyRefused."""
    try:
        challenge = parse_client_data_json(assertion.response.client_data_json).challenge.decode()
    except MALFORMED_RESPONSE_ERRORS:
        raise PasskeyRefused from None
    expires_at = challenges.expiry_of(challenge, portal, work.now)
    passkeys.spend_challenge(work.session, challenge, expires_at)
    return challenge.encode()


def _verify_both_factors(
    work: Work, key: Passkey, assertion: AuthenticationCredential, challenge: bytes
) -> None:
    with guards.counted_try(work.session, guards.passkey_subject(key.person_id), work.now):
        if not assertion.response.user_handle:  # required when no account was named (WebAuthn 7.2)
            raise PasskeyRefused
        user_verified = verify_assertion(work, key, assertion, challenge)
    if not (user_verified and key.verifies_user):
        raise PasskeyNeedsPassword
