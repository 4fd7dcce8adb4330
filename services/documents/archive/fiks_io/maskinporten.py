"""Access tokens from Maskinporten, by the JWT grant (RFC 7523)."""

from __future__ import annotations

import base64
import threading
from urllib.parse import urlencode
from uuid import uuid4

import jwt
from cryptography.hazmat.primitives.serialization import Encoding
from pydantic import BaseModel, Field, ValidationError

from services.chassis import clock
from services.documents.archive.fiks_io.https import Https
from services.documents.archive.fiks_io.keys import Identity
from services.documents.archive.fiks_io.settings import FiksIoSettings
from services.documents.archive.port import ArchiveRefusedError, ArchiveUnavailableError

SCOPE = "ks:fiks"
GRANT_TYPE = "urn:ietf:params:oauth:grant-type:jwt-bearer"
GRANT_SECONDS = 60
"""Maskinporten accepts at most 120."""
RENEW_BEFORE_SECONDS = 30


class _Issued(BaseModel):
    access_token: str = Field(pattern=r"^[!-~]+$")
    expires_in: int = Field(gt=0, le=10**9)


class Maskinporten:
    """A token cache that the sending and the receiving thread share."""

    def __init__(self, settings: FiksIoSettings, identity: Identity, https: Https) -> None:
        self._settings, self._identity, self._https = settings, identity, https
        self._lock = threading.Lock()
        self._token, self._renew_at = "", 0.0

    def token(self) -> str:
        """Return a token that is not about to expire.

        Raises ArchiveUnavailableError, ArchiveRefusedError.
        """
        with self._lock:
            now = clock.monotonic()
            if not self._token or now >= self._renew_at:
                issued = self._request()
                usable = max(issued.expires_in - RENEW_BEFORE_SECONDS, issued.expires_in / 2)
                self._token, self._renew_at = issued.access_token, now + usable
            return self._token

    def discard(self, token: str) -> None:
        """Drop a rejected token, unless the other thread has already replaced it."""
        with self._lock:
            if self._token == token:
                self._token = ""

    def _request(self) -> _Issued:
        response = self._https.request(
            f"{self._settings.maskinporten_url}/token",
            {"Content-Type": "application/x-www-form-urlencoded"},
            urlencode({"grant_type": GRANT_TYPE, "assertion": self._grant()}).encode(),
        )
        if not response.ok:
            raise ArchiveRefusedError("credentials", response.describe())
        try:
            return _Issued.model_validate_json(response.body)
        except ValidationError:
            raise ArchiveUnavailableError(f"{response.host} returned no token") from None

    def _grant(self) -> str:
        now = int(clock.now().timestamp())
        claims = {
            "aud": f"{self._settings.maskinporten_url}/",
            "iss": self._settings.maskinporten_client_id,
            "scope": SCOPE,
            "iat": now,
            "exp": now + GRANT_SECONDS,
            "jti": str(uuid4()),
        }
        key_id = self._settings.maskinporten_key_id
        chain = [
            base64.b64encode(certificate.public_bytes(Encoding.DER)).decode()
            for certificate in self._identity.chain
        ]
        headers = {"kid": key_id} if key_id else {"x5c": chain}
        return jwt.encode(claims, jwt.Key.load(self._identity.key, "RS256"), headers=headers)
