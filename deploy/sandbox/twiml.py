"""A parser for the subset of TwiML that the sandbox supports.

Verbs and defaults follow https://www.twilio.com/docs/voice/twiml. As at Twilio, an unknown verb is
skipped; the transcript notes it.
"""

import re
from dataclasses import dataclass
from xml.etree import ElementTree as ET

NORWEGIAN_VOICES = {"Polly.Liv", "Polly.Ida-Neural"}


class NotTwiml(ValueError):
    """The document is not TwiML (Twilio error 12100 or 12200)."""


@dataclass(frozen=True, slots=True)
class Say:
    text: str
    times: int = 1


@dataclass(frozen=True, slots=True)
class Play:
    url: str


@dataclass(frozen=True, slots=True)
class Pause:
    seconds: float = 1.0


@dataclass(frozen=True, slots=True)
class Gather:
    """`<Gather>`: collect key input while playing the prompts. `timeout` is in seconds."""

    action: str = ""
    method: str = "POST"
    digits: int | None = None
    timeout: float = 5.0
    finish_on_key: str = "#"
    even_when_empty: bool = False
    prompts: tuple[Verb, ...] = ()


@dataclass(frozen=True, slots=True)
class Redirect:
    url: str
    method: str = "POST"


@dataclass(frozen=True, slots=True)
class Number:
    """`<Number>`: a number to dial. `url` is a whisper prompt, played before connecting."""

    number: str
    url: str = ""
    method: str = "POST"


@dataclass(frozen=True, slots=True)
class Dial:
    """`<Dial>`: call the numbers in parallel for `timeout` seconds, then request `action`."""

    numbers: tuple[Number, ...]
    action: str = ""
    method: str = "POST"
    timeout: float = 30.0
    caller_id: str = ""
    """If empty, the caller's own number is shown."""


@dataclass(frozen=True, slots=True)
class Record:
    """`<Record>`: record until a key is pressed or `longest` seconds have passed."""

    callback: str = ""
    longest: float = 3600.0
    action: str = ""
    """Requested when the recording ends. If empty, the current document is requested again."""
    method: str = "POST"


@dataclass(frozen=True, slots=True)
class Text:
    """`<Message>`: an SMS sent in reply to an inbound SMS."""

    body: str
    to: str | None = None


@dataclass(frozen=True, slots=True)
class Hangup:
    pass


@dataclass(frozen=True, slots=True)
class Unknown:
    name: str


Verb = Say | Play | Pause | Gather | Redirect | Dial | Record | Text | Hangup | Unknown


def parse(text: str) -> tuple[Verb, ...]:
    """Parse a document into verbs. Raises `NotTwiml` if it is invalid or has a DOCTYPE."""
    if not text.strip():
        return ()
    if re.search(r"<!(DOCTYPE|ENTITY)", text, re.IGNORECASE):
        raise NotTwiml("a document type is not allowed")
    try:
        root = ET.fromstring(text)  # noqa: S314 - entities need a document type, refused above
    except ET.ParseError as error:
        raise NotTwiml("not well-formed XML") from error
    if root.tag != "Response":
        raise NotTwiml("the root element is not Response")
    return tuple(_verb(element) for element in root)


def _verb(element: ET.Element) -> Verb:  # noqa: PLR0911 - one line per verb
    match element.tag:
        case "Say":
            return _say(element)
        case "Play":
            return Play(_text_of(element))
        case "Pause":
            return Pause(_number(element, "length", 1))
        case "Gather":
            return _gather(element)
        case "Redirect":
            return Redirect(_text_of(element), _method(element))
        case "Dial":
            return _dial(element)
        case "Record":
            longest = _number(element, "maxLength", 3600)
            callback = element.get("recordingStatusCallback", "")
            return Record(callback, longest, element.get("action", ""), _method(element))
        case "Message":
            return Text(_text_of(element), element.get("to"))
        case "Hangup" | "Reject":
            return Hangup()
        case other:
            return Unknown(str(other))


def _say(element: ET.Element) -> Say:
    """Parse `<Say>`. The default voice lacks Norwegian (twilio.com/docs/voice/twiml/say)."""
    if element.get("language") == "nb-NO" and element.get("voice") not in NORWEGIAN_VOICES:
        return Say("[Feil: stemmen kan ikke norsk.]")
    return Say(_text_of(element), int(_number(element, "loop", 1)) or 1)


def _gather(element: ET.Element) -> Gather:
    digits = int(_number(element, "numDigits", 0))
    return Gather(
        action=element.get("action", ""),
        method=_method(element),
        digits=digits or None,
        timeout=_number(element, "timeout", 5),
        finish_on_key=element.get("finishOnKey", "#"),
        even_when_empty=element.get("actionOnEmptyResult") == "true",
        prompts=tuple(_verb(child) for child in element if child.tag in {"Say", "Play", "Pause"}),
    )


def _dial(element: ET.Element) -> Dial:
    inside = tuple(
        Number(_text_of(child), child.get("url", ""), _method(child))
        for child in element.findall("Number")
    )
    return Dial(
        numbers=inside or (Number(_text_of(element)),),
        action=element.get("action", ""),
        method=_method(element),
        timeout=_number(element, "timeout", 30),
        caller_id=element.get("callerId", ""),
    )


def _text_of(element: ET.Element) -> str:
    """Return the element's text, including SSML and `<Body>`, with white space collapsed."""
    return " ".join("".join(element.itertext()).split())


def _number(element: ET.Element, name: str, otherwise: float) -> float:
    try:
        return max(0.0, float(element.get(name, otherwise)))
    except ValueError:
        return otherwise


def _method(element: ET.Element) -> str:
    return "GET" if element.get("method", "").upper() == "GET" else "POST"
