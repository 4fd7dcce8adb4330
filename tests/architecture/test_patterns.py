"""No regular expression in the product is vulnerable to catastrophic backtracking."""

from __future__ import annotations

from functools import cache

import pytest

from tests.architecture.checks.backtracking import danger
from tests.architecture.checks.patterns import Pattern, patterns
from tests.architecture.checks.sources import Source, python
from tests.architecture.verdict import none_of

SHORT_OR_OURS = {
    "deploy/images/contents.py": "our own lock file",
    "gateway/ui/bundle.py": "our own style sheets, read once",
    "gateway/ui/icons.py": "files of a pinned package",
    "gateway/ui/summaries.py": "our own pages, in which nobody else's text has a `<`",
    "gateway/platform/session/access.py": "its fixed prefix allows only one match attempt",
    "services/chassis/transport/unit_of_work.py": "as in the gateway",
    "services/documents/surveys/pipes.py": "a value is cut to 60 characters first",
    "services/identity/catalogue/common_passwords.py": "a password has at most 128 letters",
}
"""Files in which polynomial matching time is harmless, with the reason."""


@cache
def slow() -> tuple[Pattern, ...]:
    """Return the patterns with superlinear matching time."""
    return tuple(each for each in patterns(python("services", "gateway", "deploy")) if each.problem)


def test_patterns_match_in_linear_time() -> None:
    none_of(
        f"{each.path}:{each.line}: {each.problem} time: {each.text!r}"
        for each in slow()
        if each.problem == "exponential" or each.path not in SHORT_OR_OURS
    )


def test_no_exemption_is_stale() -> None:
    assert {each.path for each in slow()} == SHORT_OR_OURS.keys()


@pytest.mark.parametrize(
    ("pattern", "problem"),
    [
        (rb"(?:\xef\xbb\xbf)?(?:[ -]?[!#][^\n]*\n|\s*\n)*[ -]?[0-9]{2}[ \r\n]", "exponential"),
        (rb"(?:\xef\xbb\xbf)?(?:\s*![^\n]*\n|\s)*\.HODE\b", "exponential"),
        (r"(a*)*b", "exponential"),
        (r"(?:\w+\s?)+$", "exponential"),
        (r"(?:a|ab?)*c", "exponential"),
        (r"\s*\s*x", "polynomial"),
        (r"\w*_\w*_\w*$", "polynomial"),
        (r"(?:a|b)*c", ""),
        (r"a{2,3}b", ""),
        (r"[^@]+@[^@]+", ""),
    ],
)
def test_slow_patterns_are_detected_and_linear_ones_pass(
    pattern: str | bytes, problem: str
) -> None:
    assert danger(pattern) == problem


def test_search_accounts_for_restarting_at_every_position() -> None:
    assert danger(r"a+b") == ""
    assert danger(r"a+b", method="search") == "polynomial"
    assert danger(r"a+", method="search") == ""


@pytest.mark.parametrize(
    "code",
    [
        "import re\nre.match(r'(a+)+b', text)\n",
        "import re\n_A = re.compile(r'(a+)+b')\n_A.fullmatch(text)\n",
        "import re\nre.sub('(a+)+' + 'b', '', text)\n",
        "import re\nre.compile('(A+)+a', re.I)\n",
    ],
)
def test_slow_pattern_is_detected_in_every_call_form(code: str) -> None:
    (found,) = patterns([Source("planted.py", code)])
    assert found.problem == "exponential"
