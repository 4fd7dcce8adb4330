"""Simulated SMS delivery, status callbacks and inbound replies.

Statuses and parameters follow https://www.twilio.com/docs/messaging/api/message-resource and the
guide "Outbound Message Status in Status Callbacks". The first status is in the API response, not in
a callback.
"""

import asyncio
import uuid
from collections.abc import Mapping
from functools import partial

from . import clock, twiml
from .agenda import Agenda
from .callbacks import RETRY_DELAYS, Callbacks, Parameters, PortalUnreachable
from .faults import Fault
from .ids import new_sid
from .ledger import Ledger
from .message import Carrier, Hook, Sms
from .settings import Settings

SENT_AFTER = 0.05
DELIVERED_AFTER = 0.2
"""Seconds from one status to the next."""
ERROR_OF = {"undelivered": 30003, "failed": 30008}
"""30003 unreachable handset, 30008 unknown error: https://www.twilio.com/docs/api/errors."""
OPT_OUT = {"STOP", "STOPALL", "UNSUBSCRIBE", "CANCEL", "END", "QUIT", "REVOKE", "OPTOUT"}
OPT_IN = {"START", "YES", "UNSTOP"}
"""Twilio's default keywords: https://www.twilio.com/docs/messaging/tutorials/advanced-opt-out."""


class Texting:
    """Delivers SMS to the simulated phones and forwards replies to the portal."""

    def __init__(
        self,
        settings: Settings,
        ledger: Ledger,
        agenda: Agenda,
        callbacks: Mapping[Carrier, Callbacks],
    ) -> None:
        self._settings = settings
        self._ledger = ledger
        self._agenda = agenda
        self._callbacks = callbacks

    def send(self, sms: Sms, fault: Fault | None = None) -> None:
        """Accept an SMS from the portal. A fault can drop it or change its delivery status."""
        sms.arrived = fault is None or fault.mode != "accept-then-drop"
        self._ledger.add(sms)
        if sms.arrived:
            self._soon(SENT_AFTER, sms, "sent", fault)

    def has_opted_out(self, person: str, sender: str) -> bool:
        """Return whether the person's latest keyword to this Twilio number was an opt-out."""
        words = (
            each.body.strip().upper()
            for each in self._ledger.of_person(person)
            if isinstance(each, Sms) and (each.to, each.carrier) == (sender, "twilio")
        )
        return next((word in OPT_OUT for word in words if word in OPT_OUT | OPT_IN), False)

    def resume(self) -> None:
        """Resume the delivery of SMS that were in flight before a restart."""
        for message in self._ledger.newest():
            if isinstance(message, Sms) and message.status in {"accepted", "queued"}:
                self._soon(SENT_AFTER, message, "sent", None)
            elif isinstance(message, Sms) and message.status == "sent":
                self._soon(DELIVERED_AFTER, message, "delivered", None)

    async def reply(self, person: str, body: str, to: str | None = None) -> Sms:
        """Send an inbound SMS to the portal, and deliver any replies in its TwiML response."""
        to = to or self._number_that_wrote_to(person)
        second = self._settings.vonage
        sms = Sms(
            id=new_sid("SM"),
            to=to,
            sender=person,
            body=body,
            status="received",
            direction="inbound",
            carrier="vonage" if second is not None and to == second.number else "twilio",
        )
        self._ledger.add(sms)
        hook = Hook(url=f"{self._settings.portal_url}/hooks/{sms.carrier}/sms")
        parameters = self._about(sms) | {
            "SmsMessageSid": sms.id,
            "Body": body,
            "NumMedia": "0",
            "NumSegments": str(segments(body)),
        }
        try:
            callbacks = self._callbacks[sms.carrier]
            answer = await callbacks.ask(hook, parameters)
            verbs = callbacks.read(answer.text) if answer.ok else None
        except PortalUnreachable, twiml.NotTwiml:
            verbs = None
        if verbs is None:
            self._ledger.change(sms, status="failed")
            return sms
        for verb in verbs:
            if isinstance(verb, twiml.Text) and not self.has_opted_out(person, to):
                self._answer(sms, verb)
        return sms

    def _answer(self, inbound: Sms, text: twiml.Text) -> None:
        self.send(
            Sms(
                id=new_sid("SM"),
                to=text.to or inbound.sender,
                sender=inbound.to,
                body=text.body,
                status="queued",
                direction="outbound-reply",
            )
        )

    def _soon(self, delay: float, sms: Sms, status: str, fault: Fault | None) -> None:
        asyncio.get_running_loop().call_later(delay, self._reach, sms, status, fault)

    def _reach(self, sms: Sms, status: str, fault: Fault | None) -> None:
        if status == "delivered" and fault is not None and fault.mode in ERROR_OF:
            code = fault.code or ERROR_OF[fault.mode]
            self._ledger.change(sms, status=fault.mode, error_code=code)
        elif status == "delivered":
            self._ledger.change(sms, status=status, delivered_at=clock.now())
        else:
            self._ledger.change(sms, status=status)
            self._soon(DELIVERED_AFTER, sms, "delivered", fault)
        self._schedule_callback(sms, fault)

    def _schedule_callback(self, sms: Sms, fault: Fault | None) -> None:
        if sms.callback is None or (sms.carrier, sms.status) == ("sveve", "sent"):
            return
        parameters = self._about(sms)
        if sms.error_code is not None:
            parameters["ErrorCode"] = str(sms.error_code)
        late = fault.delay if fault is not None and fault.mode == "late-callback" else 0.0
        twice = fault is not None and fault.mode == "duplicate-callback"
        for _ in range(2 if twice else 1):
            callbacks = self._callbacks[sms.carrier]
            token = str(uuid.uuid4())
            report = partial(self._report_status, callbacks, sms.callback, parameters, token, 0)
            self._agenda.after(late, report)

    async def _report_status(
        self,
        callbacks: Callbacks,
        hook: Hook,
        parameters: Parameters,
        token: str,
        retried: int,
    ) -> None:
        """Send one status callback.

        A retry is scheduled rather than awaited, to free the worker.
        """
        answer = await callbacks.send_status_once(hook, parameters, token)
        if retried < callbacks.retries(hook, answer):
            again = partial(self._report_status, callbacks, hook, parameters, token, retried + 1)
            self._agenda.after(RETRY_DELAYS[retried], again)

    def _about(self, sms: Sms) -> Parameters:
        about = {
            "AccountSid": self._settings.account_sid,
            "ApiVersion": "2010-04-01",
            "From": sms.sender,
            "MessageSid": sms.id,
            "MessageStatus": sms.status,
            "SmsSid": sms.id,
            "SmsStatus": sms.status,
            "To": sms.to,
        }
        if sms.direction == "inbound":
            del about["MessageStatus"]
        if sms.service_sid:
            about["MessagingServiceSid"] = sms.service_sid
        if sms.client_ref:
            about["ClientRef"] = sms.client_ref
        return about

    def _number_that_wrote_to(self, person: str) -> str:
        for message in self._ledger.of_person(person):
            if message.person == message.to and message.sender.startswith("+"):
                return message.sender
        return self._settings.portal_number


GSM = frozenset(
    "@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !\"#¤%&'()*+,-./0123456789:;<=>?"
    "¡ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà"
)
GSM_DOUBLE = frozenset("^{}\\[~]|€\f")


def segments(body: str) -> int:
    """Return the number of SMS segments (GSM 03.38 alphabet, else UCS-2; 3GPP TS 23.038)."""
    if all(letter in GSM or letter in GSM_DOUBLE for letter in body):
        length = sum(2 if letter in GSM_DOUBLE else 1 for letter in body)
        single, several = 160, 153
    else:
        length = len(body.encode("utf-16-le")) // 2
        single, several = 70, 67
    return 1 if length <= single else -(-length // several)
