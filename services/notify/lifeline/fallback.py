"""Static TwiML that connects callers to the people on call while the gateway is down.

The proxy or `fallback_server` serves the folder, and Twilio has the first document's URL as the
duty number's fallback. The names are secret because the documents contain mobile numbers.

Each `<Dial>` has the next document as its `action`. A static file cannot branch, so the server
returns `hangup.xml` instead when Twilio's query says `DialBridged=true`. Every URL is relative, so
the folder can be copied, and is requested with GET, because a file server rejects POST.
"""

from __future__ import annotations

import threading
from collections.abc import Sequence
from pathlib import Path

from twilio.twiml.voice_response import VoiceResponse

from services.chassis import clock
from services.chassis.disk import write_atomically
from services.chassis.logging import logger
from services.notify.contract.telephony import TWILIO_VOICE, fallback_name
from services.notify.contract.types.on_call import MOST_AT_ONCE, RING_SECONDS
from services.notify.delivery.messages.catalogue import word
from services.notify.lifeline.on_call import OnCallList

log = logger(__name__)
LOOK_EVERY_SECONDS = 5.0
FIRST_LOOK_SECONDS = 0.5
"""The interval until there is a roster, so that a new replica has its documents early."""
ALL_RING_SECONDS = 60
SECONDS_TO_ANSWER = 8
LAST_STEP = MOST_AT_ONCE + 1
"""The number of the last fallback TwiML file.

Every number up to it always has a file, so a call in progress survives a change to a shorter
roster.
"""


def fallback_documents(name: str, phones: Sequence[str], caller_id: str) -> dict[str, str]:
    """Return the fallback TwiML documents by relative path; the entry point, `name`, is last.

    They dial each phone in turn, then all at once, and then say that nobody answered.
    """
    phones = phones[:MOST_AT_ONCE]
    steps = [[phone] for phone in phones] + ([list(phones)] if len(phones) > 1 else [])
    steps += [[]] * (LAST_STEP + 1 - len(steps))
    folder = f"{Path(name).stem}/"
    hangup = VoiceResponse()
    hangup.hangup()
    return {
        "hangup.xml": str(hangup),
        f"{folder}screen.xml": _screening(),
        f"{folder}connect.xml": str(VoiceResponse()),
        **{
            f"{folder}{number}.xml": _step(steps[number], caller_id, "", number + 1)
            for number in range(LAST_STEP, 0, -1)
        },
        name: _step(steps[0], caller_id, folder, 1),
    }


def _step(phones: Sequence[str], caller_id: str, folder: str, following: int) -> str:
    response = VoiceResponse()
    if not phones:
        response.say(word("page.nobody_answers", "nb"), **TWILIO_VOICE)
        return str(response)
    dial = response.dial(
        action=f"{folder}{following}.xml",
        method="GET",
        timeout=RING_SECONDS if len(phones) == 1 else ALL_RING_SECONDS,
        caller_id=caller_id,
        answer_on_bridge=True,
    )
    for phone in phones:
        dial.number(phone, url=f"{folder}screen.xml", method="GET")
    return str(response)


def _screening() -> str:
    """Return the whisper prompt. A key press connects the caller, which screens out voicemail."""
    response = VoiceResponse()
    gather = response.gather(
        num_digits=1, action="connect.xml", method="GET", timeout=SECONDS_TO_ANSWER
    )
    gather.say(word("page.press_to_answer", "nb"), **TWILIO_VOICE)
    response.hangup()
    return str(response)


class Fallback:
    """Writes each utility's fallback TwiML from the roster. `caller_id` is our Twilio number."""

    def __init__(self, folder: Path, on_call: OnCallList, secret: str, caller_id: str) -> None:
        self._folder = folder
        self._on_call = on_call
        self._secret = secret
        self._caller_id = caller_id
        self._written: dict[str, str] = {}

    def file_of(self, utility: str) -> Path:
        """Return the path of the utility's first TwiML file. It changes only with the secret."""
        return self._folder / fallback_name(self._secret, utility)

    def write(self) -> None:
        """Write the documents that have changed, each before those that refer to it."""
        now = clock.now()
        for utility in self._on_call.utilities:
            name, phones = self.file_of(utility).name, self._on_call.phones(utility, now)
            for path, document in fallback_documents(name, phones, self._caller_id).items():
                if self._written.get(path) != document:
                    (self._folder / path).parent.mkdir(parents=True, exist_ok=True)
                    write_atomically(self._folder / path, document)
                    self._written[path] = document

    def run(self, stopping: threading.Event) -> None:
        """Write until `stopping` is set. A failed write is retried in the next round."""
        while not stopping.wait(LOOK_EVERY_SECONDS if self._written else FIRST_LOOK_SECONDS):
            try:
                self.write()
            except OSError as problem:
                log.error("fallback_not_written", problem=type(problem).__name__)
