"""The domain errors of address subscriptions, and of notices drafted from shut-off orders."""

from __future__ import annotations

from services.chassis.messages import Refusal


class SubscriptionNotFound(Refusal):
    """The link is invalid, or the code has expired or was tried too often."""

    kind = "not_found"


class SubscriptionCodeWrong(Refusal):
    """The confirmation code is wrong. The attempt is counted."""

    kind = "invalid"
    keeps = True


class TooManySubscriptions(Refusal):
    """The mobile number or e-mail address already follows the maximum number of addresses."""

    kind = "conflict"


class ShutOffNotConfirmed(Refusal):
    """The notice's shut-off order is postponed, or its new time has not been accepted."""

    kind = "conflict"
