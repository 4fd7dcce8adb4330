"""Domain errors of webhooks."""

from __future__ import annotations

from services.chassis.messages import Refusal


class WebhookNotFound(Refusal):
    """The webhook does not exist, or belongs to someone else."""

    kind = "not_found"


class WebhookDeliveryNotFound(Refusal):
    """The webhook has no such delivery, or it has been purged."""

    kind = "not_found"


class WebhookPaused(Refusal):
    """The webhook must be resumed first."""


class TooManyWebhooks(Refusal):
    """The owner already has `most` webhooks."""


class WebhookFirmNotApproved(Refusal):
    """Nothing is sent for a firm that is waiting for approval or is suspended."""


class WebhookInPractice(Refusal):
    """A practice utility sends nothing, so it has no webhooks."""
