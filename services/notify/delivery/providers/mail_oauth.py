"""Access tokens from the OAuth client credentials grant (RFC 6749, 4.4), for SASL XOAUTH2."""

from __future__ import annotations

from datetime import datetime, timedelta
from http import HTTPStatus

from pydantic import BaseModel, Field, ValidationError

from services.chassis import clock, http_client
from services.notify.delivery.providers.mail_tls import (
    NOT_REACHED,
    LoginFailed,
    connection_failure,
    tls_context,
)
from services.notify.delivery.rules.outcome import AccountFault
from services.notify.settings import MailSettings, OAuthClient

SETTING = "MAIL_OAUTH"
TIMEOUT_SECONDS = 10.0
RENEW_BEFORE = timedelta(minutes=5)
SECRET_EXPIRED = 7000222
"""Microsoft Entra's AADSTS error code for an expired client secret."""

_tokens: dict[OAuthClient, tuple[str, datetime]] = {}
"""Each client's token, and when to renew it. This grant has no refresh tokens."""


class _Answer(BaseModel):
    access_token: str = ""
    expires_in: int = Field(default=0, le=10**9)
    error: str = Field(default="", max_length=40)
    error_codes: list[int] = []


def xoauth2(user: str, settings: MailSettings) -> bytes:
    """Return the SASL response, before base64. Raises LoginFailed."""
    client = settings.mail_oauth
    cached = _tokens.get(client)
    if cached is None or cached[1] <= clock.now():
        cached = _tokens[client] = _request_token(client, settings.mail_ca)
    return f"user={user}\x01auth=Bearer {cached[0]}\x01\x01".encode()


def discard_token(settings: MailSettings) -> None:
    """Drop the cached token after a rejected login, so that the next has any new permissions."""
    _tokens.pop(settings.mail_oauth, None)


def _request_token(client: OAuthClient, private_ca: str) -> tuple[str, datetime]:
    status, body = _post(client, private_ca)
    if status == HTTPStatus.TOO_MANY_REQUESTS or status >= HTTPStatus.INTERNAL_SERVER_ERROR:
        raise LoginFailed(NOT_REACHED)
    try:
        answer = _Answer.model_validate_json(body)
    except ValidationError:
        answer = _Answer()
    if answer.access_token:
        lifetime = timedelta(seconds=answer.expires_in)
        return answer.access_token, clock.now() + max(lifetime - RENEW_BEFORE, lifetime / 2)
    if SECRET_EXPIRED in answer.error_codes:
        raise LoginFailed(AccountFault("secret expired", SETTING))
    code = f"AADSTS{answer.error_codes[0]}" if answer.error_codes else answer.error or status
    raise LoginFailed(AccountFault(f"oauth {code}", SETTING))


def _post(client: OAuthClient, private_ca: str) -> tuple[int, bytes]:
    form = {
        "grant_type": "client_credentials",
        "client_id": client.client_id,
        "client_secret": client.client_secret.get_secret_value(),
        "scope": client.scope,
    }
    try:
        response = http_client.request(
            "POST",
            client.token_url,
            data=form,
            timeout=TIMEOUT_SECONDS,
            tls=tls_context(private_ca),
        )
    except OSError as error:
        cause = http_client.root_cause(error)
        raise connection_failure(cause, host=SETTING, mode=SETTING) from error
    return response.status_code, response.content
