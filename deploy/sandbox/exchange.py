"""The simulated telephone exchange, which holds the active calls by id."""

import asyncio
from collections.abc import Callable, Mapping, Sequence
from functools import partial

from . import twiml
from .callbacks import Callbacks, Parameters
from .conversation import NotListening, Step
from .faults import Fault
from .ids import new_sid
from .ledger import Ledger
from .message import Call, Carrier, Hook
from .parties import canonical, is_phone
from .phone_line import PhoneLine

MAX_CALLS = 500
"""The maximum number of concurrent calls."""


class Exchange:
    """Starts calls, lets people press keys and hang up, and ends all calls when it closes."""

    def __init__(
        self,
        ledger: Ledger,
        callbacks: Mapping[Carrier, Callbacks],
        account_sid: str,
        fault_for: Callable[[str], Fault | None],
    ) -> None:
        self._fault_for = fault_for
        self._ledger = ledger
        self._callbacks = callbacks
        self._account_sid = account_sid
        self._lines: dict[str, PhoneLine] = {}
        self._closing: set[asyncio.Task[None]] = set()

    @property
    def full(self) -> bool:
        return len(self._lines) >= MAX_CALLS

    def dial(
        self,
        call: Call,
        *,
        first: Hook | None = None,
        inline: str = "",
        fallback: Hook | None = None,
        ring_for: float = 60.0,
        fault: Fault | None = None,
        stays: bool = False,
    ) -> PhoneLine:
        """Start an outbound or inbound call, which runs until either side hangs up."""
        inbound = call.direction == "inbound"
        line = PhoneLine(
            call,
            ledger=self._ledger,
            callbacks=self._callbacks[call.carrier],
            account_sid=self._account_sid,
            fault=fault,
            ring_for=ring_for,
            connect=partial(self._put_through, call) if inbound else None,
            stays=stays,
        )
        self._lines[call.id] = line
        task = line.dial(Step(first, {}) if first else None, inline, fallback)
        task.add_done_callback(lambda _: self._ended(line))
        return line

    async def _put_through(self, caller: Call, verb: twiml.Dial) -> Parameters:
        """Call all numbers in parallel and connect the first that accepts, until it hangs up."""
        lines = [self._place_call(caller, number, verb) for number in verb.numbers]
        try:
            line = await _first_to_accept(lines)
            for other in lines:
                if other is not line:
                    await other.end("canceled")
            if line is not None:
                await line.over()
        finally:
            for each in lines:
                await each.end()
        leg = (line or lines[-1]).call
        return {
            "DialCallSid": leg.id,
            "DialCallStatus": leg.status,
            "DialCallDuration": str(leg.seconds or 0),
            "DialBridged": "true" if line else "false",
        }

    def _place_call(self, caller: Call, number: twiml.Number, verb: twiml.Dial) -> PhoneLine:
        """Start one leg. It fails without a valid caller ID (Twilio error 13214)."""
        call = Call(
            id=new_sid("CA"),
            to=canonical(number.number),
            sender=verb.caller_id or caller.sender,
            status="queued",
            direction="outbound-dial",
            parent=caller.id,
        )
        self._ledger.add(call)
        first = Hook(url=number.url, method=number.method) if number.url else None
        fault = self._fault_for(call.to)
        if not is_phone(call.sender) or call.sender not in {caller.sender, caller.to}:
            fault = Fault(target="call", mode="failed", until=0, code=13214)
        return self.dial(call, first=first, ring_for=verb.timeout, fault=fault, stays=True)

    async def press(self, call_id: str, digits: str) -> None:
        """Press keys in a call. Raises `NotListening` if it expects no input or has ended."""
        line = self._lines.get(call_id)
        if line is None:
            raise NotListening
        await line.press(digits)

    async def hang_up(self, call_id: str, status: str = "completed") -> None:
        """End a call from either side. Does nothing if it has already ended."""
        line = self._lines.get(call_id)
        if line is not None:
            await line.end(status)

    async def close(self) -> None:
        for line in list(self._lines.values()):
            await line.end("failed")
        await asyncio.sleep(0)  # let the ended calls' done callbacks run first
        for task in list(self._closing):
            task.cancel()
        await asyncio.gather(*self._closing, return_exceptions=True)

    def _ended(self, line: PhoneLine) -> None:
        self._lines.pop(line.call.id, None)
        task = asyncio.create_task(line.callbacks_sent())
        self._closing.add(task)
        task.add_done_callback(self._closing.discard)


async def _first_to_accept(lines: Sequence[PhoneLine]) -> PhoneLine | None:
    """Return the first call leg that accepts, or None if all end without accepting."""
    waiting = {line.accepted: line for line in lines}
    while waiting:
        done, _ = await asyncio.wait(waiting, return_when=asyncio.FIRST_COMPLETED)
        for accepted in done:
            line = waiting.pop(accepted)
            if accepted.result():
                return line
    return None
