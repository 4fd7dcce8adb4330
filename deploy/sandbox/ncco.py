"""A parser for the subset of Vonage's call control objects (NCCO) that the sandbox supports.

https://developer.vonage.com/en/voice/voice-api/ncco-reference
"""

import json
from typing import Any

from . import twiml

LONGEST_TALK = 1500


def parse(text: str) -> tuple[twiml.Verb, ...]:
    """Parse an NCCO into the equivalent TwiML verbs. Raises `NotTwiml`."""
    if not text.strip():
        return ()
    try:
        actions = json.loads(text)
        return tuple(_verbs(actions))
    except (ValueError, TypeError, KeyError, AttributeError) as problem:
        raise twiml.NotTwiml("not an NCCO") from problem


def _verbs(actions: list[dict[str, Any]]) -> list[twiml.Verb]:
    """Convert actions to verbs. A `bargeIn` talk becomes a prompt of the next `input`."""
    found: list[twiml.Verb] = []
    prompts: list[twiml.Verb] = []
    for action in actions:
        match action["action"]:
            case "talk" if len(action["text"]) > LONGEST_TALK:
                raise ValueError("the text of a talk action is too long")
            case "talk":
                content = twiml.Say(" ".join(action["text"].split()), int(action.get("loop", 1)))
                (prompts if action.get("bargeIn") else found).append(content)
            case "input":
                keys = action["dtmf"]
                found.append(
                    twiml.Gather(
                        action=action["eventUrl"][0],
                        digits=int(keys.get("maxDigits", 4)),
                        timeout=float(keys.get("timeOut", 3)),
                        finish_on_key="",
                        even_when_empty=True,
                        prompts=tuple(prompts),
                    )
                )
                prompts = []
            case "notify":
                found.append(twiml.Redirect(action["eventUrl"][0]))
            case other:
                found.append(twiml.Unknown(str(other)))
    return found
