"""The life cycle of a simulated call, and its status callbacks to the portal.

Statuses, events and parameters: https://www.twilio.com/docs/voice/api/call-resource. As at Twilio,
only `completed` is reported unless `StatusCallbackEvent` is set.
"""

import asyncio
from contextlib import suppress
from email.utils import format_datetime

from . import clock
from .callbacks import Callbacks, Parameters
from .conversation import Connect, Conversation, Step
from .faults import Fault
from .ledger import Ledger
from .message import Call, Hook

CALL_AFTER = 0.1
ANSWERED_AFTER = 0.3
"""Seconds from the creation of a call until it is answered."""
LONGEST_RINGING = 60.0
UNANSWERED = {"no-answer", "busy", "failed"}
STATUS_OF = {"initiated": "initiated", "ringing": "ringing", "answered": "in-progress"}


class PhoneLine:
    """One call, run as one task."""

    def __init__(
        self,
        call: Call,
        *,
        ledger: Ledger,
        callbacks: Callbacks,
        account_sid: str,
        fault: Fault | None,
        ring_for: float,
        connect: Connect | None = None,
        stays: bool = False,
    ) -> None:
        """Prepare a call.

        `connect` handles `<Dial>` transfers. With `stays`, an accepted call remains connected after
        its TwiML ends, until either side hangs up.
        """
        self.accepted: asyncio.Future[bool] = asyncio.get_running_loop().create_future()
        """Resolves to True when the callee accepts a transfer, or False if the call ends first."""
        self._stays = stays
        self.call = call
        self._ledger = ledger
        self._callbacks = callbacks
        self._fault = fault
        self._ring_for = min(ring_for, LONGEST_RINGING)
        self._sequence = 0
        self._last_callback: asyncio.Task[None] | None = None
        self._ended_as = "completed"
        self._about: Parameters = {
            "CallSid": call.id,
            "AccountSid": account_sid,
            "From": call.sender,
            "To": call.to,
            "Caller": call.sender,
            "Called": call.to,
            "Direction": call.direction,
            "ApiVersion": "2010-04-01",
        }
        if call.parent:
            self._about["ParentCallSid"] = call.parent
        self._conversation = Conversation(call, ledger, callbacks, self._about, connect)
        self._task: asyncio.Task[None] | None = None

    def dial(self, first: Step | None, inline: str, fallback: Hook | None) -> asyncio.Task[None]:
        """Start the call."""
        self._task = asyncio.create_task(self._run(first, inline, fallback))
        return self._task

    async def press(self, digits: str) -> None:
        """Press keys on the person's phone. Raises `NotListening`."""
        await self._conversation.press(digits)

    async def end(self, status: str = "completed") -> None:
        """Hang up from either side."""
        if self._task is not None and not self._task.done():
            self._ended_as = status
            self._task.cancel()
            await asyncio.gather(self._task, return_exceptions=True)

    async def over(self) -> None:
        """Wait until the call has ended."""
        if self._task is not None:
            await asyncio.wait([self._task])

    async def callbacks_sent(self) -> None:
        """Wait until all status callbacks have been sent."""
        if self._last_callback is not None:
            await asyncio.gather(self._last_callback, return_exceptions=True)

    async def _run(self, first: Step | None, inline: str, fallback: Hook | None) -> None:
        try:
            self._reached("initiated")
            await asyncio.sleep(CALL_AFTER)
            self._reached("ringing")
            if self._fault is not None and self._fault.mode in UNANSWERED:
                if self._fault.mode == "no-answer":
                    await asyncio.sleep(self._ring_for)
                self._ended_as = self._fault.mode
                return
            await asyncio.sleep(ANSWERED_AFTER - CALL_AFTER)
            self._ledger.change(self.call, answered_at=clock.now())
            self._reached("answered")
            await self._conversation.follow(first, inline, fallback)
            if self._stays and not self._conversation.hung_up:
                self.accepted.set_result(True)
                await asyncio.Event().wait()
        except asyncio.CancelledError:
            # `end` cancels this task to hang up, so cancellation is a normal end of the call.
            if self.call.answered_at is None and self._ended_as == "completed":
                self._ended_as = "canceled"
        finally:
            self._over(self._ended_as)

    def _reached(self, event: str) -> None:
        self._ledger.change(self.call, status=STATUS_OF[event])
        self._report_status(event, STATUS_OF[event])

    def _over(self, status: str) -> None:
        if not self.accepted.done():
            self.accepted.set_result(False)
        for hook, recording in self._conversation.recordings:
            details = {**self._about, **recording}
            self._last_callback = asyncio.create_task(
                self._send_after(self._last_callback, hook, details)
            )
        self._ledger.change(self.call, status=status, ended_at=clock.now(), listening=None)
        self._report_status("completed", status)
        if self.call.carrier == "vonage" and status != "completed":
            # Vonage's `completed` only means that the call is over, answered or not.
            self._report_status("completed", "completed")

    def _report_status(self, event: str, status: str) -> None:
        """Queue a status callback after the earlier ones, without blocking the call."""
        hook = self.call.callback
        if hook is None or event not in self.call.events:
            return
        parameters = {
            **self._about,
            "CallStatus": status,
            "CallbackSource": "call-progress-events",
            "SequenceNumber": str(self._sequence),
            "Timestamp": format_datetime(clock.now()),
        }
        if event == "completed":
            length = str(self.call.seconds or 0)
            parameters |= {"CallDuration": length, "Duration": "1" if length != "0" else "0"}
        if status == "failed" and self._fault is not None and self._fault.code:
            parameters["ErrorCode"] = str(self._fault.code)
        self._sequence += 1
        self._last_callback = asyncio.create_task(
            self._send_after(self._last_callback, hook, parameters)
        )

    async def _send_after(
        self, earlier: asyncio.Task[None] | None, hook: Hook, parameters: Parameters
    ) -> None:
        if self._fault is not None and self._fault.mode == "late-callback":
            await asyncio.sleep(self._fault.delay)
        if earlier is not None:
            with suppress(Exception):
                await earlier
        twice = self._fault is not None and self._fault.mode == "duplicate-callback"
        for _ in range(2 if twice else 1):
            await self._callbacks.send_status(hook, parameters)
