"""Passkey registration and authentication (WebAuthn Level 2).

The relying party is the portal's host name, so a passkey is not valid at the other portal or at a
look-alike host.
"""

from __future__ import annotations

import json
from dataclasses import dataclass
from urllib.parse import urlsplit

import webauthn
from webauthn.helpers import (
    base64url_to_bytes,
    bytes_to_base64url,
    parse_authentication_credential_json,
    parse_registration_credential_json,
)
from webauthn.helpers.exceptions import WebAuthnException
from webauthn.helpers.structs import (
    AuthenticationCredential,
    AuthenticatorSelectionCriteria,
    AuthenticatorTransport,
    PublicKeyCredentialCreationOptions,
    PublicKeyCredentialDescriptor,
    PublicKeyCredentialRequestOptions,
    ResidentKeyRequirement,
    UserVerificationRequirement,
)

from services.chassis import ids
from services.chassis.db.work import Work
from services.identity.contract.errors import PasskeyRefused
from services.identity.contract.types.enums import Portal
from services.identity.contract.types.factors import PasskeyOptions
from services.identity.login.model.factors import Passkey
from services.identity.login.store import passkeys
from services.identity.model.base import ChallengePurpose
from services.identity.model.people import Person
from services.identity.people.rules.lifetimes import PASSKEY_CHALLENGE
from services.identity.settings import identity_settings

MALFORMED_RESPONSE_ERRORS = (
    WebAuthnException,
    ValueError,
    TypeError,
    KeyError,
    AttributeError,
    LookupError,
)
"""Exceptions that the WebAuthn library and its parsers raise for a malformed response."""
TIMEOUT_MS = int(PASSKEY_CHALLENGE.total_seconds() * 1000)
MAX_CREDENTIAL_ID_BYTES = 1023
"""Maximum length of a credential id in bytes (WebAuthn Level 3, 7.1)."""


@dataclass(frozen=True)
class PasskeyExchange:
    """A WebAuthn challenge and response, bound to a login attempt or session at one portal."""

    work: Work
    person: Person
    portal: Portal
    purpose: ChallengePurpose
    bound_to: str

    def options_for_use(self) -> PasskeyOptions:
        """Create an authentication challenge.

        Raises PasskeyRefused if the user has no passkey at this portal.
        """
        keys = self._keys()
        if not keys:
            raise PasskeyRefused
        return self._request(
            webauthn.generate_authentication_options(
                rp_id=self._host,
                timeout=TIMEOUT_MS,
                allow_credentials=_descriptors(keys),
                user_verification=UserVerificationRequirement.PREFERRED,
            )
        )

    def use(self, answer: str) -> None:
        """Consume the challenge and verify the assertion. Raises PasskeyRefused.

        A passkey that verifies its user after the login's first factor can then log in alone.
        """
        challenge = self._take_challenge()
        assertion = parse_assertion(answer)
        key = next((key for key in self._keys() if key.credential_id == assertion.id), None)
        if key is None:
            raise PasskeyRefused
        user_verified = verify_assertion(self.work, key, assertion, challenge)
        if user_verified and self.purpose == "login":
            key.verifies_user = True

    def options_for_adding(self) -> PasskeyOptions:
        """Create a registration challenge that excludes the user's existing passkeys."""
        return self._request(
            webauthn.generate_registration_options(
                rp_id=self._host,
                rp_name=identity_settings().issuer,
                user_id=self.person.person_id.encode(),
                user_name=self.person.email,
                user_display_name=self.person.name,
                timeout=TIMEOUT_MS,
                exclude_credentials=_descriptors(self._keys()),
                authenticator_selection=AuthenticatorSelectionCriteria(
                    resident_key=ResidentKeyRequirement.PREFERRED,
                    user_verification=UserVerificationRequirement.PREFERRED,
                ),
            )
        )

    def add(self, name: str, answer: str) -> Passkey:
        """Verify and store a new passkey.

        Raises PasskeyRefused, also if it is already registered.
        """
        challenge = self._take_challenge()
        try:
            credential = parse_registration_credential_json(answer)
            verified = webauthn.verify_registration_response(
                credential=credential,
                expected_challenge=challenge,
                expected_rp_id=self._host,
                expected_origin=self._origin,
            )
        except MALFORMED_RESPONSE_ERRORS:
            raise PasskeyRefused from None
        if len(verified.credential_id) > MAX_CREDENTIAL_ID_BYTES:
            raise PasskeyRefused
        credential_id = bytes_to_base64url(verified.credential_id)
        session = self.work.session
        if passkeys.find(session, self.portal, credential_id) is not None:
            raise PasskeyRefused
        key = Passkey(
            passkey_id=ids.new_id(),
            person_id=self.person.person_id,
            portal=self.portal,
            credential_id=credential_id,
            public_key=bytes_to_base64url(verified.credential_public_key),
            sign_count=verified.sign_count,
            transports=sorted({each.value for each in credential.response.transports or ()}),
            verifies_user=verified.user_verified,
            name=name,
            added_at=self.work.now,
            used_at=None,
        )
        session.add(key)
        session.flush()
        return key

    def _request(
        self, requested: PublicKeyCredentialRequestOptions | PublicKeyCredentialCreationOptions
    ) -> PasskeyOptions:
        challenge = bytes_to_base64url(requested.challenge)
        now = self.work.now
        passkeys.save_challenge(self.work.session, self.purpose, self.bound_to, challenge, now)
        return PasskeyOptions(public_key=json.loads(webauthn.options_to_json(requested)))

    def _take_challenge(self) -> bytes:
        session, now = self.work.session, self.work.now
        return base64url_to_bytes(
            passkeys.take_challenge(session, self.purpose, self.bound_to, now)
        )

    def _keys(self) -> list[Passkey]:
        return passkeys.at_portal(self.work.session, self.person.person_id, self.portal)

    @property
    def _origin(self) -> str:
        return identity_settings().url_of(self.portal)

    @property
    def _host(self) -> str:
        return relying_party(self.portal)


def relying_party(portal: Portal) -> str:
    return urlsplit(identity_settings().url_of(portal)).hostname or ""


def parse_assertion(answer: str) -> AuthenticationCredential:
    """Parse the browser's response without verifying it. Raises PasskeyRefused."""
    try:
        return parse_authentication_credential_json(answer)
    except MALFORMED_RESPONSE_ERRORS:
        raise PasskeyRefused from None


def verify_assertion(
    work: Work, key: Passkey, assertion: AuthenticationCredential, challenge: bytes
) -> bool:
    """Verify an assertion, record the use and return its UV flag. Raises PasskeyRefused.

    A counter that did not grow indicates a cloned key, unless it is always zero, as with synced
    passkeys.
    """
    try:
        verified = webauthn.verify_authentication_response(
            credential=assertion,
            expected_challenge=challenge,
            expected_rp_id=relying_party(key.portal),
            expected_origin=identity_settings().url_of(key.portal),
            credential_public_key=base64url_to_bytes(key.public_key),
            credential_current_sign_count=key.sign_count,
        )
    except MALFORMED_RESPONSE_ERRORS:
        raise PasskeyRefused from None
    if assertion.response.user_handle not in (None, b"", key.person_id.encode()):
        raise PasskeyRefused
    passkeys.record_use(work.session, key, verified.new_sign_count, work.now)
    return verified.user_verified


def _descriptors(keys: list[Passkey]) -> list[PublicKeyCredentialDescriptor]:
    return [
        PublicKeyCredentialDescriptor(
            id=base64url_to_bytes(key.credential_id),
            transports=[AuthenticatorTransport(each) for each in key.transports] or None,
        )
        for key in keys
    ]
