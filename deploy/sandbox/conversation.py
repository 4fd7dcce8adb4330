"""The TwiML interpreter for an answered call: prompts, key input, transfers and recording."""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace

from . import twiml
from .callbacks import Answer, Callbacks, Parameters, PortalUnreachable, absolute
from .ids import new_sid
from .ledger import Ledger
from .loopback import NotLoopback
from .message import Call, Hook, Line, Listening

MAX_STEPS = 50
"""The maximum number of documents fetched per call, which ends redirect loops."""
CHARACTERS_PER_SECOND = 14.0
"""Speech rate in characters per second. Input is accepted during a prompt and its timeout."""
LONGEST_PAUSE = 10.0
LONGEST_LISTENING = 180.0
PRESS_WAIT = 3.0
"""Seconds that a key press waits for the call to start accepting input."""
REPLY_WAIT = 20.0


Connect = Callable[[twiml.Dial], Awaitable[Parameters]]
"""A function that transfers the caller and returns Twilio's `Dial*` result parameters."""


class NotListening(Exception):
    """The call is not waiting for key input, or has ended."""


@dataclass(frozen=True, slots=True)
class Step:
    """The webhook and extra parameters that fetch the next TwiML document."""

    hook: Hook
    extra: Parameters


class Conversation:
    """Executes the portal's TwiML for one call, and records the prompts and key presses."""

    def __init__(
        self,
        call: Call,
        ledger: Ledger,
        callbacks: Callbacks,
        about: Parameters,
        connect: Connect | None = None,
    ) -> None:
        self.hung_up = False
        """True if the portal sent `<Hangup>`, rather than running out of verbs."""
        self.recordings: list[tuple[Hook, Parameters]] = []
        """Recording callbacks to send to the portal when the call ends."""
        self._connect = connect
        self._call = call
        self._ledger = ledger
        self._callbacks = callbacks
        self._about = about
        self._typed = ""
        self._pressed: asyncio.Future[str] | None = None
        self._turn = asyncio.Event()
        """Set while the call is waiting for key input, and once it has ended."""

    async def follow(self, first: Step | None, inline: str, fallback: Hook | None) -> None:
        """Execute the first TwiML document and those that follow, until the call ends."""
        try:
            if first is None:
                await self._follow_from("", inline)
                return
            try:
                await self._fetch_and_follow(first)
            except (PortalUnreachable, NotLoopback, twiml.NotTwiml) as problem:
                if fallback is None:
                    raise
                error = {"ErrorCode": "11200", "ErrorUrl": first.hook.url}
                self._say(f"[Feil: {_reason(problem)}. Prøver reserveadressen.]")
                await self._fetch_and_follow(Step(fallback, error))
        except (PortalUnreachable, NotLoopback, twiml.NotTwiml) as problem:
            self._say(f"[Feil: {_reason(problem)}. Samtalen avsluttes.]")
        finally:
            self._pressed = None
            self._turn.set()

    async def press(self, digits: str) -> None:
        """Press keys. If the input is complete, wait for the portal's response.

        Raises `NotListening` if no `<Gather>` is waiting for input.
        """
        await self._wait_for_turn(PRESS_WAIT)
        listening = self._call.listening
        if self._pressed is None or self._pressed.done() or listening is None:
            raise NotListening
        self._record_digits(digits)
        self._typed += digits
        entry, ended = _entry(self._typed, listening)
        if not ended:
            return
        self._turn.clear()
        self._pressed.set_result(entry)
        await self._wait_for_turn(REPLY_WAIT)

    async def _wait_for_turn(self, seconds: float) -> None:
        try:
            async with asyncio.timeout(seconds):
                await self._turn.wait()
        except TimeoutError:
            return

    async def _follow_from(self, url: str, text: str) -> None:
        step = await self._perform(url, text)
        if step is not None:
            await self._fetch_and_follow(step)

    async def _fetch_and_follow(self, first: Step) -> None:
        step: Step | None = first
        for _ in range(MAX_STEPS):
            if step is None:
                return
            answer = await self._fetch(step)
            step = await self._perform(step.hook.url, answer.text)

    async def _fetch(self, step: Step) -> Answer:
        parameters = {**self._about, "CallStatus": self._call.status, **step.extra}
        answer = await self._callbacks.ask(step.hook, parameters)
        if not answer.ok:
            raise twiml.NotTwiml(f"portalen svarte {answer.status}")
        return answer

    async def _perform(self, url: str, text: str) -> Step | None:
        for verb in self._callbacks.read(text):
            match verb:
                case twiml.Gather():
                    step = await self._gather(url, verb)
                    if step is not None:
                        return step
                case twiml.Redirect():
                    return Step(Hook(url=absolute(url, verb.url), method=verb.method), {})
                case twiml.Hangup():
                    self.hung_up = True
                    return None
                case twiml.Dial() if self._connect is not None:
                    self._speak(verb)
                    result = await self._connect(_with_absolute_urls(url, verb))
                    if verb.action:
                        hook = Hook(url=absolute(url, verb.action), method=verb.method)
                        return Step(hook, result)
                case twiml.Record():
                    return await self._record(url, verb)
                case twiml.Pause():
                    await asyncio.sleep(min(verb.seconds, LONGEST_PAUSE))
                case _:
                    self._speak(verb)
        return None

    async def _gather(self, url: str, gather: twiml.Gather) -> Step | None:
        spoken = sum(self._speak(prompt) for prompt in gather.prompts)
        window = min(LONGEST_LISTENING, spoken / CHARACTERS_PER_SECOND + gather.timeout)
        digits = await self._listen(gather, window)
        if not digits and not gather.even_when_empty:
            return None
        hook = Hook(url=absolute(url, gather.action), method=gather.method)
        return Step(hook, {"Digits": digits})

    async def _record(self, url: str, record: twiml.Record) -> Step:
        """Record until a key is pressed or the caller hangs up. Later verbs are not reached."""
        self._say("[Pipetone. Opptaket er i gang.]")
        recording = new_sid("RE")
        account = f"https://api.twilio.com/2010-04-01/Accounts/{self._about['AccountSid']}"
        result = {
            "RecordingSid": recording,
            "RecordingUrl": f"{account}/Recordings/{recording}",
            "RecordingStatus": "completed",
        }
        try:
            await self._listen(twiml.Gather(digits=1), min(record.longest, LONGEST_LISTENING))
        finally:
            if record.callback:
                self.recordings.append((Hook(url=absolute(url, record.callback)), result))
        return Step(Hook(url=absolute(url, record.action), method=record.method), result)

    async def _listen(self, gather: twiml.Gather, seconds: float) -> str:
        """Wait for key input and return the digits, which may be incomplete after a timeout."""
        self._typed = ""
        self._pressed = asyncio.get_running_loop().create_future()
        listening = Listening(digits=gather.digits, finish_on_key=gather.finish_on_key)
        self._ledger.change(self._call, listening=listening)
        self._turn.set()
        try:
            async with asyncio.timeout(seconds):
                return await self._pressed
        except TimeoutError:
            return self._typed
        finally:
            self._turn.clear()
            self._pressed = None
            self._ledger.change(self._call, listening=None)

    def _speak(self, verb: twiml.Verb) -> int:
        """Add a verb to the transcript and return the number of characters spoken."""
        match verb:
            case twiml.Say():
                for _ in range(min(verb.times, 3)):
                    self._say(verb.text)
                return len(verb.text) * verb.times
            case twiml.Play():
                self._say(f"[Spiller av lyd: {verb.url}]")
            case twiml.Dial():
                numbers = " og ".join(each.number for each in verb.numbers)
                self._say(f"[Setter over til {numbers}]")
            case twiml.Unknown():
                self._say(f"[Sandkassen kan ikke <{verb.name}>]")
            case _:
                pass
        return 0

    def _say(self, text: str) -> None:
        line = Line(who="portal", text=text)
        self._ledger.change(self._call, lines=[*self._call.lines, line])

    def _record_digits(self, digits: str) -> None:
        line = Line(who="person", text=digits)
        self._ledger.change(self._call, lines=[*self._call.lines, line])


def _with_absolute_urls(url: str, verb: twiml.Dial) -> twiml.Dial:
    """Resolve the whisper URLs of a `<Dial>` against the URL of its document."""
    numbers = (
        replace(each, url=absolute(url, each.url) if each.url else "") for each in verb.numbers
    )
    return replace(verb, numbers=tuple(numbers))


def _entry(typed: str, listening: Listening) -> tuple[str, bool]:
    """Return the digits entered so far and whether the input is complete.

    If no digit count is set, any key press completes the input.
    """
    key = listening.finish_on_key
    ended = bool(key) and key in typed
    digits = typed.partition(key)[0] if ended else typed
    if listening.digits is None:
        return digits, True
    return digits[: listening.digits], ended or len(digits) >= listening.digits


def _reason(problem: Exception) -> str:
    match problem:
        case PortalUnreachable():
            return "portalen svarte ikke"
        case NotLoopback():
            return "adressen er ikke på denne maskinen"
        case _:
            return str(problem)
