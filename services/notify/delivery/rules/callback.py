"""Map provider statuses to delivery states, so that the order of callbacks does not matter.

Twilio SMS: https://www.twilio.com/docs/messaging/api/message-resource#message-status-values
Twilio calls: https://www.twilio.com/docs/voice/api/call-resource#call-status-values
Vonage: https://developer.vonage.com/en/messages/concepts/messages-status-callbacks and
https://developer.vonage.com/en/voice/voice-api/webhook-reference#event-webhook
"""

from __future__ import annotations

from services.notify.delivery.rules.delivery import State

_MEANS: dict[str, State] = {
    "accepted": "sent",
    "scheduled": "sent",
    "queued": "sent",
    "sending": "sent",
    "sent": "sent",
    "delivered": "delivered",
    "read": "delivered",
    "undelivered": "failed",
    "failed": "failed",
    "initiated": "sent",
    "ringing": "sent",
    "in-progress": "delivered",
    "answered": "delivered",
    "completed": "delivered",
    "busy": "failed",
    "no-answer": "failed",
    "submitted": "sent",
    "started": "sent",
    "rejected": "failed",
    "undeliverable": "failed",
    "unanswered": "failed",
    "timeout": "failed",
}
CALL_ENDED = "completed"
"""The provider status of a call that a person or voicemail answered and then ended."""
_RANK: dict[State, int] = {
    "waiting": 0,
    "expired": 0,
    "sending": 0,
    "sent": 1,
    "failed": 2,
    "delivered": 3,
}


def state_for_status(word: str) -> State | None:
    """Return the delivery state for a provider status, or None if the status is unknown.

    A cancelled call also gives None: the portal cancelled it and has already recorded that.
    """
    return _MEANS.get(word)


def furthest(one: State, other: State) -> State:
    """Return the more advanced of two states.

    Commutative, associative and idempotent, so reordered, repeated or lost callbacks give the same
    result. `delivered` is final.
    """
    return one if _RANK[one] >= _RANK[other] else other
