"""TLS for SMTP, IMAP and the token endpoint. Certificates are always verified."""

from __future__ import annotations

import ssl
from functools import lru_cache

from services.notify.delivery.rules.outcome import AccountFault, NotTaken

NO_ENCRYPTION = "no encryption"
NOT_REACHED = NotTaken("not reached")
_EXPIRED, _HOSTNAME_MISMATCH, _IP_ADDRESS_MISMATCH = 10, 62, 64
"""OpenSSL's X509_V_ERR codes for an expired certificate and for a host mismatch."""


class LoginFailed(Exception):
    """No session could be opened. `outcome` is an `AccountFault` if a setting is to blame."""

    def __init__(self, outcome: NotTaken) -> None:
        super().__init__(outcome.problem)
        self.outcome = outcome


@lru_cache(maxsize=1)
def tls_context(private_ca: str) -> ssl.SSLContext:
    """Trust the system's authorities and those in `private_ca` (PEM). Raises LoginFailed."""
    context = ssl.create_default_context()
    if private_ca:
        try:
            context.load_verify_locations(cadata=private_ca.replace("\\n", "\n"))
        except ssl.SSLError, TypeError:  # TypeError: text that is not ASCII
            raise LoginFailed(AccountFault("certificate unreadable", "MAIL_CA")) from None
    return context


def connection_failure(error: BaseException, *, host: str, mode: str) -> LoginFailed:
    """Classify a network error. `host` and `mode` name the settings for the server and its TLS."""
    if isinstance(error, ssl.SSLCertVerificationError):
        if error.verify_code in (_HOSTNAME_MISMATCH, _IP_ADDRESS_MISMATCH):
            return LoginFailed(AccountFault("certificate for another name", host))
        if error.verify_code == _EXPIRED:
            return LoginFailed(AccountFault("certificate expired", host))
        return LoginFailed(AccountFault("certificate not trusted", "MAIL_CA"))
    is_broken_off = isinstance(error, ssl.SSLEOFError | ssl.SSLZeroReturnError)
    if isinstance(error, ssl.SSLError) and not is_broken_off:
        return LoginFailed(AccountFault(NO_ENCRYPTION, mode))
    return LoginFailed(NOT_REACHED)
