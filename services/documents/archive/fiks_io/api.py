"""Fiks IO's HTTP API: the account catalogue, sending, and downloads from Dokumentlager.

Every method raises ArchiveUnavailableError or ArchiveRefusedError.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from http import HTTPStatus
from itertools import chain
from typing import Literal
from uuid import UUID, uuid4

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPublicKey

from services.documents.archive.fiks_io.cms import Envelope, InvalidPayloadError
from services.documents.archive.fiks_io.https import Https, Response, one_line
from services.documents.archive.fiks_io.maskinporten import Maskinporten
from services.documents.archive.fiks_io.settings import FiksIoSettings
from services.documents.archive.port import ArchiveRefusedError, ArchiveUnavailableError

SEND_SECONDS = 300.0
"""The wait for the response after the upload. Fiks IO first stores a large payload."""
MAX_REPLY_BYTES = 32 * 1024 * 1024
MIN_KEY_BITS = 2048
SEND_CAUSES: dict[int, Literal["credentials", "recipient", "too_large"]] = {
    HTTPStatus.FORBIDDEN: "credentials",
    HTTPStatus.NOT_FOUND: "recipient",
    HTTPStatus.REQUEST_ENTITY_TOO_LARGE: "too_large",
}


class Api:
    """The API, called as the portal's integration."""

    def __init__(self, settings: FiksIoSettings, https: Https, tokens: Maskinporten) -> None:
        self._settings, self._https, self._tokens = settings, https, tokens
        self._url = settings.fiks_io_api_url

    def certificate_of(self, account: UUID) -> x509.Certificate:
        """Return the certificate for which messages to an account are encrypted.

        It is not cached, since a message encrypted for a replaced key is lost. The first request
        also tests the credentials, whose rejection can look like a broken connection in an upload.
        """
        url = f"{self._url}/fiks-io/katalog/api/v1/kontoer/{account}"
        status = self._get(url).json().get("status")
        if isinstance(status, dict) and status.get("gyldigMottaker") is False:
            reason = f"account {account} cannot receive messages. {status.get('melding') or ''}"
            raise ArchiveRefusedError("recipient", one_line(reason))
        response = self._get(f"{url}/offentligNokkel")
        if response.status == HTTPStatus.NOT_FOUND:
            raise ArchiveRefusedError("recipient", f"account {account} is unknown or has no key")
        if not response.ok:
            raise _refusal(response)
        return _certificate(response, account)

    def send(self, metadata: Mapping[str, object], payload: Envelope) -> str:
        """Upload a message and return its `meldingId`."""
        boundary = uuid4().hex
        head, tail = _multipart_head(boundary, metadata), f"\r\n--{boundary}--\r\n".encode()
        content = {
            "Content-Type": f"multipart/form-data; boundary={boundary}",
            "Content-Length": str(len(head) + len(payload) + len(tail)),
        }
        response = self._authenticated(
            lambda credentials: self._https.request(
                f"{self._url}/fiks-io/api/v1/send",
                credentials | content,
                chain([head], payload, [tail]),
                read_seconds=SEND_SECONDS,
            )
        )
        if not response.ok:
            raise _refusal(response)
        try:
            return str(UUID(str(response.json().get("meldingId"))))
        except ValueError:
            raise ArchiveUnavailableError(f"{response.host} returned no message id") from None

    def download(self, document: UUID) -> bytes:
        """Return a large reply's payload. Raises InvalidPayloadError if it has expired."""
        url = f"{self._url}/dokumentlager/nedlasting/{document}"
        response = self._authenticated(
            lambda credentials: self._https.request(url, credentials, max_bytes=MAX_REPLY_BYTES + 1)
        )
        if not response.ok:
            raise InvalidPayloadError(response.describe())
        if len(response.body) > MAX_REPLY_BYTES:
            raise InvalidPayloadError("the payload is too large")
        return response.body

    def _get(self, url: str) -> Response:
        return self._authenticated(lambda credentials: self._https.request(url, credentials))

    def _authenticated(self, request: Callable[[dict[str, str]], Response]) -> Response:
        """Make a request, and repeat it once with a new token if it is rejected with 401."""
        password = self._settings.fiks_io_integration_password.get_secret_value()
        integration = {
            "IntegrasjonId": self._settings.fiks_io_integration_id,
            "IntegrasjonPassord": password,
        }
        for _ in range(2):
            token = self._tokens.token()
            response = request(integration | {"Authorization": f"Bearer {token}"})
            if response.status != HTTPStatus.UNAUTHORIZED:
                return response
            self._tokens.discard(token)
        raise ArchiveRefusedError("credentials", response.describe())


def _refusal(response: Response) -> ArchiveRefusedError:
    return ArchiveRefusedError(SEND_CAUSES.get(response.status, "rejected"), response.describe())


def _certificate(response: Response, account: UUID) -> x509.Certificate:
    fields = response.json()
    if "nokkel" not in fields:
        raise ArchiveUnavailableError(f"{response.host} returned no key")
    try:
        certificate = x509.load_pem_x509_certificate(str(fields["nokkel"]).encode())
        key = certificate.public_key()
    except ValueError, UnsupportedAlgorithm:
        raise ArchiveRefusedError("recipient", f"account {account} has a malformed key") from None
    if fields.get("valid") is False:
        reason = f"account {account} has an invalid key. {fields.get('statusMessage') or ''}"
        raise ArchiveRefusedError("recipient", one_line(reason))
    if not isinstance(key, RSAPublicKey) or key.key_size < MIN_KEY_BITS:
        reason = f"account {account} has no RSA key of at least {MIN_KEY_BITS} bits"
        raise ArchiveRefusedError("recipient", reason)
    return certificate


def _multipart_head(boundary: str, metadata: Mapping[str, object]) -> bytes:
    return (
        f'--{boundary}\r\nContent-Disposition: form-data; name="metadata"\r\n'
        f"Content-Type: application/json\r\n\r\n{json.dumps(metadata)}\r\n"
        f'--{boundary}\r\nContent-Disposition: form-data; name="data"; filename="{uuid4()}"\r\n'
        "Content-Type: application/octet-stream\r\n\r\n"
    ).encode()
