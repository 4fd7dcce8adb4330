"""Detection of national identity numbers (fødselsnummer, D-number), so that none is stored.

A number has eleven digits: a possible date (day + 40 in a D-number; month + 40, 65 or 80 in test
numbers) first, and two modulo 11 check digits with the weights below last (Skatteetaten).
"""

from __future__ import annotations

import re

_ELEVEN = re.compile(r"(?<!\d)(\d{6})[ .\-\u00a0]?(\d{5})(?!\d)")
_FIRST = (3, 7, 6, 1, 8, 9, 4, 5, 2)
_SECOND = (5, 4, 3, 2, 7, 6, 5, 4, 3, 2)
_DAYS = frozenset({*range(1, 32), *range(41, 72)})
_MONTHS = frozenset(month + added for added in (0, 40, 65, 80) for month in range(1, 13))


def holds_national_id(text: str) -> bool:
    """Return whether the text contains a valid national identity number.

    Other eleven-digit numbers (accounts, meters, phones with a country code) match only if both
    check digits fit by chance: about one in 120 of those that start like a date.
    """
    return any(_is_one(first + last) for first, last in _ELEVEN.findall(text))


def _is_one(digits: str) -> bool:
    numbers = [int(digit) for digit in digits]
    if int(digits[:2]) not in _DAYS or int(digits[2:4]) not in _MONTHS:
        return False
    return all(
        _check_digit(numbers, weights) == numbers[len(weights)] for weights in (_FIRST, _SECOND)
    )


def _check_digit(numbers: list[int], weights: tuple[int, ...]) -> int:
    """Return 11 minus the weighted sum modulo 11; 11 becomes 0, and 10 never matches a digit."""
    total = sum(weight * number for weight, number in zip(weights, numbers, strict=False))
    return -total % 11
