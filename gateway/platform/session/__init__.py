"""Authentication and authorisation: cookies, CSRF, cached session checks and the `Caller`."""

from gateway.platform.session.access import (
    Access,
    AccessRoute,
    AnyOrigin,
    Contractor,
    Public,
    SignedIn,
    access_to,
    contractor,
    operator,
    public,
    signed_in,
)
from gateway.platform.session.caller import Caller

__all__ = [
    "Access",
    "AccessRoute",
    "AnyOrigin",
    "Caller",
    "Contractor",
    "Public",
    "SignedIn",
    "access_to",
    "contractor",
    "operator",
    "public",
    "signed_in",
]
