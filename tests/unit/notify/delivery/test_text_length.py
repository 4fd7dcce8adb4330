"""The number of billable SMS segments in a message."""

from __future__ import annotations

from collections import defaultdict

import pytest

from services.notify.delivery.messages.rendering import sms_of
from services.notify.delivery.rules.text_length import parts


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("", 1),
        ("æ" * 160, 1),
        ("æ" * 161, 2),
        ("€" * 80, 1),
        ("€" * 81, 2),
        ("a" * 306, 2),
        ("a" * 307, 3),
        ("«" + "a" * 69, 1),
        ("«" + "a" * 70, 2),
        ("👉" * 35, 1),
        ("👉" * 36, 2),
    ],
)
def test_segment_count_depends_on_length_and_characters(text: str, count: int) -> None:
    assert parts(text) == count


def test_a_phones_punctuation_does_not_multiply_the_parts() -> None:
    typed = "Ola’s “kum” – «full»… 5\u202fm" + " vann" * 30
    plain = 'Ola\'s "kum" - "full"... 5 m' + " vann" * 30
    sent, expected = (
        sms_of("incident_page", "nb", defaultdict(str, description=text)) for text in (typed, plain)
    )
    assert plain in expected
    assert sent == expected
    assert parts(sent) == 2
