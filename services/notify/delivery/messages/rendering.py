"""Render a message template as an SMS, an e-mail or the opening of a call."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path

from jinja2 import Environment, FileSystemLoader, StrictUndefined

from services.chassis.i18n import as_language
from services.chassis.i18n.catalogue import fill
from services.chassis.messages import holds_link
from services.notify.delivery.messages.catalogue import TRUSTED_PLACEHOLDERS, message, word
from services.notify.delivery.messages.job import lead_sms, lead_subject
from services.notify.delivery.messages.wording import texts_for
from services.notify.delivery.rules.text_length import with_gsm_punctuation

MAY_LINK = TRUSTED_PLACEHOLDERS | {
    "link",
    "stop_link",
    "lead",
    "reason",
    "note",
    "items",
    "completion_letter",
}
"""Placeholders that may contain links, because only the portal and the utility's staff write
them.
"""
_ADDRESS = re.compile(r"[.\u3002\uff0e\uff61](?=[^\W\d_])|:(?=//)")
TEMPLATES = Path(__file__).with_name("templates")


@dataclass(frozen=True)
class Mail:
    """A rendered e-mail with plain-text and HTML bodies."""

    subject: str
    text: str
    html: str
    stop: str = ""
    """The one-click unsubscribe URL, if any."""
    reply_to: str = ""
    """The address at which replies are added to the case; empty if replies are not read."""


def sms_of(key: str, language: str, values: Mapping[str, str], wording: object = None) -> str:
    """Return the text of an SMS, in the utility's stored `wording` if that is usable.

    Raises KeyError when the message or a value is missing.
    """
    kind = message(key)
    texts = texts_for(kind, as_language(language), wording, values)
    text = with_gsm_punctuation(fill(texts["sms"], values))
    return lead_sms(kind, text, values)


def email_of(
    key: str,
    language: str,
    values: Mapping[str, str],
    wording: object = None,
    *,
    reply_to: str = "",
) -> Mail:
    """Render an e-mail, using `wording` and raising KeyError as `sms_of` does.

    The HTML template escapes every value. URLs in values that come from outside the utility are
    defanged, so that mail clients do not link them.
    """
    texts = texts_for(message(key), as_language(language), wording, values)
    subject = lead_subject(" ".join(fill(texts["email.subject"], _safe(values)).split()), values)
    values = _safe(values)
    paragraphs = [part for part in _paragraphs(fill(texts["email.body"], values)) if part]
    action = fill(texts["email.action"], values) if "email.action" in texts else ""
    facts = {
        "subject": subject,
        "paragraphs": paragraphs,
        "action": action,
        "link": values["link"] if action else "",
        "regards": word("frame.regards", language),
        "utility": values["utility"],
        "no_reply": word("frame.reply" if reply_to else "frame.no_reply", language),
        "stop": values.get("stop_link", ""),
        "stop_words": texts.get("email.stop", ""),
        "language": language,
    }
    text = "\n\n".join(
        [
            *("\n".join(lines) for lines in paragraphs),
            *([f"{action}:\n{values['link']}"] if action else []),
            f"{facts['regards']}\n{values['utility']}",
            f"-- \n{facts['no_reply']}",
            *([f"{facts['stop_words']}: {facts['stop']}"] if facts["stop"] else []),
        ]
    )
    html = _templates().get_template("email.html").render(facts)
    return Mail(subject, text + "\n", html, stop=values.get("stop_link", ""), reply_to=reply_to)


def _safe(values: Mapping[str, str]) -> dict[str, str]:
    return {name: _defanged(name, value) for name, value in values.items()}


def _defanged(name: str, value: str) -> str:
    """Defang URLs in an untrusted value by inserting zero-width spaces."""
    harmless = name in MAY_LINK or not holds_link(value)
    return value if harmless else _ADDRESS.sub("\\g<0>\u200b", value)


def _paragraphs(body: str) -> list[list[str]]:
    """Split a body into paragraphs at blank lines, and each paragraph into lines."""
    return [part.strip().splitlines() for part in body.split("\n\n")]


@lru_cache(maxsize=1)
def _templates() -> Environment:
    return Environment(
        loader=FileSystemLoader(TEMPLATES),
        autoescape=True,
        undefined=StrictUndefined,
        auto_reload=False,
    )


def call_opening(values: Mapping[str, str]) -> str:
    """Return the first sentences of an alarm call: severity, hazards and location, in bokmål.

    `values` are those of the `incident_page` message. The provider speaks this text itself, so it
    is played even if the gateway, which supplies the rest, is down. Empty for a test call.
    """
    if "severity" not in values:
        return ""
    requested = f"{word('page.asked', 'nb', by=values['by'])} " if "by" in values else ""
    return f"{requested}{values['severity'].capitalize()}. {values['place']}."
