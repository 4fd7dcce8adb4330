"""Reads the editor's form controls, collecting an error for each invalid one."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any

from gateway.features.case_types.editor.content import Part
from gateway.ui.forms import LANGUAGES, PostedForm
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import AmbiguousNumber, parse_number
from services.chassis.text import clean_line, clean_text

LONGEST_LABEL = 300
LONGEST_TEXT = 2000
LARGEST_NUMBER = 10**12


@dataclass
class Controls:
    """A posted editor form. Call `ensure_valid` before using what was read."""

    form: PostedForm
    errors: list[FieldError] = field(default_factory=list)

    def refuse(self, name: str, code: str, **facts: Any) -> None:
        """Report an error at a control."""
        self.errors.append(FieldError(field=name, code=code, facts=facts))

    def ensure_valid(self) -> None:
        """Raise InvalidRequest if any control has an error."""
        if self.errors:
            raise InvalidRequest(errors=self.errors)

    def line(self, name: str, longest: int = LONGEST_LABEL) -> str:
        """Return a control's text as one line."""
        return self._limited(name, clean_line(self.form.text(name)), longest)

    def lines(self, name: str) -> list[str]:
        """Return the distinct non-empty lines of a text area."""
        lines = dict.fromkeys(filter(None, map(clean_line, self.form.text(name).splitlines())))
        return [self._limited(name, line, LONGEST_LABEL) for line in lines]

    def texts(self, name: str, *, required: bool = True, long: bool = False) -> dict[str, str]:
        """Return a text by language, without the empty ones. A translation needs the bokmål."""
        clean, longest = (clean_text, LONGEST_TEXT) if long else (clean_line, LONGEST_LABEL)
        found = {
            code: self._limited(f"{name}.{code}", text, longest)
            for code in LANGUAGES
            if (text := clean(self.form.text(f"{name}.{code}")))
        }
        if "nb" not in found and (required or found):
            self.refuse(f"{name}.nb", "missing" if required else "editor_translation_only")
        return found

    def one_of(self, name: str, options: Collection[str]) -> str:
        value = self.form.text(name)
        if value not in options:
            self.refuse(name, "not_a_choice")
        return value

    def some_of(self, name: str, options: Collection[str], before: Sequence[str]) -> list[str]:
        """Return the ticked options; those that were ticked `before` retain their order."""
        ticked = [value for value in self.form.all(name) if value in options]
        return list(dict.fromkeys([*(value for value in before if value in ticked), *ticked]))

    def condition(self, name: str, deciders: list[Part], before: Part) -> dict[str, list[str]]:
        """Return the ticked answers of each question that has any."""
        ticked = {}
        for decider in deciders:
            key = decider["name"]
            options = [choice["value"] for choice in decider.get("choices", [])] or ["yes", "no"]
            if values := self.some_of(f"{name}.{key}", options, before.get(key, [])):
                ticked[key] = values
        return ticked

    def number(self, name: str) -> float | None:
        """Return a number; None if the control is empty or invalid."""
        number = self._decimal(name, -LARGEST_NUMBER, LARGEST_NUMBER)
        return None if number is None else float(number)

    def whole(self, name: str, least: int, most: int, *, required: bool = False) -> int | None:
        """Return a whole number within the limits; None if the control is empty or invalid."""
        if required and not self.form.text(name):
            self.refuse(name, "missing")
        number = self._decimal(name, least, most)
        if number is not None and number != int(number):
            self.refuse(name, "int_parsing")
        return None if number is None else int(number)

    def _decimal(self, name: str, least: int, limit: int) -> Decimal | None:
        if not self.form.text(name):
            return None
        try:
            number = parse_number(self.form.text(name))
        except ValueError as invalid:
            ambiguous = isinstance(invalid, AmbiguousNumber)
            self.refuse(name, "number_ambiguous" if ambiguous else "number_invalid")
            return None
        if number < least:
            self.refuse(name, "greater_than_equal", ge=least)
        elif number > limit:
            self.refuse(name, "less_than_equal", le=limit)
        else:
            return number
        return None

    def _limited(self, name: str, text: str, longest: int) -> str:
        if len(text) > longest:
            self.refuse(name, "string_too_long", max_length=longest)
        return text


def number_text(number: float | None) -> str:
    """Format a stored number for a control, with a decimal comma and without losing digits."""
    if number is None:
        return ""
    return f"{Decimal(str(number)):f}".removesuffix(".0").replace(".", ",")
