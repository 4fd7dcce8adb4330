"""Simulated Sveve delivery reports: one unsigned form for each SMS, with its final status."""

from __future__ import annotations

from urllib.parse import urlencode

from .callbacks import RETRY_DELAYS, Answer, Callbacks, Parameters, SignedRequest
from .message import Hook


class SveveCallbacks(Callbacks):
    """Calls the account's report URL as Sveve does."""

    AGENT = "Sveve"

    def write(self, hook: Hook, parameters: Parameters, token: str) -> SignedRequest:
        """Translate Twilio's parameters, which the rest of the sandbox uses."""
        del token
        is_delivered = parameters["MessageStatus"] == "delivered"
        report = {
            "number": parameters["To"].lstrip("+"),
            "status": "true" if is_delivered else "false",
            "id": parameters["MessageSid"],
            "ref": parameters.get("ClientRef", ""),
            "errorCode": parameters.get("ErrorCode", ""),
            "errorDesc": "" if is_delivered else "Not delivered",
        }
        return hook.url, urlencode(report), {"Content-Type": "application/x-www-form-urlencoded"}

    def retries(self, hook: Hook, answer: Answer) -> int:
        """Retry after any error."""
        del hook
        return 0 if answer.ok else len(RETRY_DELAYS)
