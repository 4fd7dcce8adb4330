"""Render message templates with example values for staff to preview."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import lru_cache
from pathlib import Path
from typing import Any

import yaml

from services.chassis.i18n import Language
from services.notify.contract.types.deliveries import PreviewedText
from services.notify.delivery.messages.catalogue import Message
from services.notify.delivery.messages.job import MAX_LENGTHS
from services.notify.delivery.messages.rendering import email_of, sms_of
from services.notify.delivery.rules.text_length import parts


def texts_of(
    kind: Message, language: Language, utility: str, price_ore: int, wording: object = None
) -> Iterator[PreviewedText]:
    """Yield a preview for each of SMS and e-mail. `price_ore` is the price of one SMS segment."""
    values = example_values(kind, language, utility)
    if "sms" in kind.channels:
        body = sms_of(kind.key, language, values, wording)
        count = parts(body)
        cost = count * price_ore
        yield PreviewedText(language=language, channel="sms", body=body, parts=count, cost_ore=cost)
    if "email" in kind.channels:
        mail = email_of(kind.key, language, values, wording)
        yield PreviewedText(
            language=language, channel="email", subject=mail.subject, body=mail.text
        )


def example_values(kind: Message, language: Language, utility: str) -> dict[str, str]:
    """Return a fictional value for each of a template's placeholders."""
    named = {*kind.values, *([kind.secret] if kind.secret else [])}
    if kind.is_about_case and "sms" in kind.channels:  # only firms get an SMS about a case
        named |= MAX_LENGTHS.keys()
    return {name: _example(name, language) for name in named} | {"utility": utility}


def _example(name: str, language: Language) -> str:
    """Return a placeholder's example value in the given language."""
    example = examples()[name]
    return str(example[language] if isinstance(example, dict) else example)


@lru_cache(maxsize=1)
def examples() -> Mapping[str, Any]:
    """Return the example values by placeholder name."""
    source = Path(__file__).with_name("examples.yaml").read_text(encoding="utf-8")
    return dict(yaml.safe_load(source))
