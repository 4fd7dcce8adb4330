"""What one request is checked for: an outdated version, and open questions."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from services.chassis.messages.questions import Question
from services.chassis.messages.refusal import FieldError, InvalidRequest
from services.chassis.messages.versions import Change, Outdated

MAX_CHANGES = 10


@dataclass
class Checks:
    """The checks that a request gets, and the questions that it has confirmed or left open.

    By default every check applies and nothing is confirmed, as when the portal acts by itself.
    """

    confirmed: frozenset[str] = frozenset()
    only: frozenset[str] | None = None
    """The checks of a request of an earlier release; None for all."""
    open: list[FieldError] | None = None
    """The open questions so far; None to refuse at the first ones."""
    version_token: str | None = None
    """The request's token, until it has been checked."""
    seen: Any = None
    """The deprecated `seen` of a case's or an order's action, which detects fewer changes."""

    def ensure_current(self, subject_id: str, changes: Callable[[int], Sequence[Change]]) -> None:
        """Raise Outdated if the request has this subject's token, and `changes` finds any since.

        Call it with the subject locked and before changing it.
        """
        read_id, _, version = (self.version_token or "").rpartition(".")
        if read_id != subject_id:
            return
        self.version_token = None
        if found := changes(int(version)):
            latest = sorted(found, key=lambda each: each.at)[-MAX_CHANGES:]
            raise Outdated(changes=[each.model_dump(mode="json") for each in latest])

    def apply(self, check: str) -> bool:
        """Return whether the request gets this check."""
        return self.only is None or check in self.only

    def ask(self, *questions: Question) -> bool:
        """Return whether none of the questions is open. If one is, the request will be refused."""
        left = [
            each
            for each in questions
            if each.about and self.apply(each.check) and each.fingerprint not in self.confirmed
        ]
        if self.open is not None:
            errors = (x.as_error("confirmed", {"fingerprint": x.fingerprint}) for x in left)
            self.open += [each for each in errors if each not in self.open]
        elif left:
            raise InvalidRequest(errors=[each.as_error("sure", {}) for each in left])
        return not left

    def has_confirmed(self, check: str) -> bool:
        """Return whether the request confirms a question of this check, or does not get it."""
        return not self.apply(check) or any(x.startswith(f"{check}:") for x in self.confirmed)

    def ensure_passed(self) -> None:
        """Raise Outdated for another subject's token, or InvalidRequest with the open questions."""
        if self.version_token:
            raise Outdated(changes=[])
        if self.open:
            raise InvalidRequest(errors=self.open)
