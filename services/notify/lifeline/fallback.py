"""What the telephone provider plays to callers when the gateway does not answer: a file that dials.

The site's proxy serves the folder, and the file's address is entered at the provider as the
number's fallback (method GET). It cannot be guessed, as the phones of those on call stand in it.
"""

from __future__ import annotations

import hashlib
import hmac
import threading
from collections.abc import Sequence
from pathlib import Path

from twilio.twiml.voice_response import Dial, VoiceResponse

from services.chassis import clock
from services.chassis.logging import logger
from services.notify.contract.types.on_call import MOST_AT_ONCE, RING_SECONDS
from services.notify.lifeline.disk import write_whole
from services.notify.lifeline.on_call import OnCallList
from services.notify.messages.catalogue import word

log = logger(__name__)
LOOK_EVERY_SECONDS = 5.0
ALL_RING_SECONDS = 60


def fallback_document(phones: Sequence[str]) -> str:
    """One after the other, then all at once; TwiML."""
    response = VoiceResponse()
    for phone in phones[:MOST_AT_ONCE]:
        response.dial(phone, timeout=RING_SECONDS)
    if len(phones) > 1:
        everybody = Dial(timeout=ALL_RING_SECONDS)
        for phone in phones[:MOST_AT_ONCE]:
            everybody.number(phone)
        response.append(everybody)
    response.say(word("page.nobody_answers", "nb"), language="nb-NO")
    return str(response)


class Fallback:
    """Keeps each utility's file as the clock and the roster say."""

    def __init__(self, folder: Path, on_call: OnCallList, secret: str) -> None:
        self._folder = folder
        self._on_call = on_call
        self._secret = secret
        self._written: dict[str, str] = {}

    def file_of(self, utility: str) -> Path:
        """The same for as long as the secret is."""
        proof = hmac.new(self._secret.encode(), f"fallback\0{utility}".encode(), hashlib.sha256)
        return self._folder / f"{utility}-{proof.hexdigest()[:32]}.xml"

    def write(self) -> None:
        """Those that have changed since the last time."""
        now = clock.now()
        for utility in self._on_call.utilities:
            document = fallback_document(self._on_call.phones(utility, now))
            if self._written.get(utility) != document:
                self._folder.mkdir(parents=True, exist_ok=True)
                write_whole(self.file_of(utility), document)
                self._written[utility] = document

    def run(self, stopping: threading.Event) -> None:
        """Until told to stop; a full disk is tried again."""
        while not stopping.wait(LOOK_EVERY_SECONDS):
            try:
                self.write()
            except OSError as problem:
                log.error("fallback_not_written", problem=type(problem).__name__)
