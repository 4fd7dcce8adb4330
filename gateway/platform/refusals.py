"""Errors raised by the gateway itself, as opposed to those returned by a service."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Refusal


class GatewayRefusal(Refusal):
    """Base class of the gateway's own errors.

    `status` overrides the HTTP status implied by `kind`.
    """

    status: ClassVar[int | None] = None


class ModuleOff(GatewayRefusal):
    """The utility has switched off the module that this path belongs to."""

    kind = "not_found"


class NoDutyCentre(GatewayRefusal):
    """The utility takes emergency reports by telephone only, at `phone`. Nothing was stored."""

    kind = "conflict"


class PageNotFound(GatewayRefusal):
    """The path does not exist on this portal."""

    kind = "not_found"


class MethodNotAllowed(GatewayRefusal):
    """The path exists, but does not support this HTTP method."""

    kind = "invalid"
    status = 405


class UnknownHost(GatewayRefusal):
    """The `Host` header matches no portal."""

    kind = "invalid"
    status = 421


class BodyNotJson(GatewayRefusal):
    """The request body is not valid JSON."""

    kind = "invalid"
    status = 400


class MalformedRequest(GatewayRefusal):
    """The URL or a header is malformed."""

    kind = "invalid"
    status = 400


class BodyTooLarge(GatewayRefusal):
    """The request body exceeds the route's size limit; facts: `limit` in bytes."""

    kind = "too_large"


class BodyTooSlow(GatewayRefusal):
    """The rest of the body did not arrive in time."""

    kind = "invalid"
    status = 408


class TooManyFields(GatewayRefusal):
    """A JSON body has more fields than allowed; facts: `most`, the limit."""

    kind = "too_large"


class SignInNeeded(GatewayRefusal):
    """The request has no valid session for this portal."""

    kind = "unauthenticated"


class ActingChanged(GatewayRefusal):
    """The form was loaded for another firm or utility than the session now acts for."""

    kind = "conflict"


class QuestionsChanged(GatewayRefusal):
    """A stored one-page form answers questions that have since changed their meaning."""

    kind = "conflict"


class CsrfFailed(GatewayRefusal):
    """The request failed the CSRF token or origin check."""

    kind = "forbidden"


class SignatureInvalid(GatewayRefusal):
    """The request's signature is missing, invalid or expired."""

    kind = "forbidden"


class PartIncomplete(GatewayRefusal):
    """An uploaded file part did not have the declared size; facts: `size` in bytes."""

    kind = "invalid"


class RangeNotSatisfiable(GatewayRefusal):
    """The requested byte range is outside the file."""

    kind = "invalid"
    status = 416


class TooManyRequests(GatewayRefusal):
    """A rate limit was exceeded; `retry_after` is the wait in seconds."""

    kind = "too_many"


class Overloaded(GatewayRefusal):
    """The portal has more work than it can finish soon; `retry_after` is the wait in seconds."""

    kind = "unavailable"


class OutOfService(GatewayRefusal):
    """A backend service is unavailable; nothing was changed."""

    kind = "unavailable"


class AnswerLate(GatewayRefusal):
    """The service call timed out and may have succeeded; a retry with the same Idempotency-Key is
    safe.
    """

    kind = "late"


class InternalFault(GatewayRefusal):
    """An unexpected server error, logged under the request ID."""

    kind = "unavailable"
    status = 500


class ReportNotKept(GatewayRefusal):
    """An emergency report could not be written to disk; the user must call the duty centre."""

    kind = "unavailable"


class MapServiceFailed(GatewayRefusal):
    """The WMS of a map layer did not deliver a picture."""

    kind = "unavailable"
