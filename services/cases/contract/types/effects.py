"""A case's effect on the case that it names, and the drawings that apply to a case."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.cases.contract.types.enums import Effect, Texts
from services.cases.contract.types.parties import CaseLink
from services.chassis.messages import Message

EffectNews = Literal["held", "released", "drawings", "conditions", "replaced", "ended", "restored"]
"""A change that the firms on a case are notified of."""


class Drawing(Message):
    """One version of a drawing. The documents service has its file."""

    document_id: str
    label: Texts
    kind: str
    first_version: str
    """The id of the version that was first approved, which identifies the drawing."""
    revised_by: CaseLink | None = None
    """The revision that this version was sent with."""


class CaseEffect(Message):
    """What another case, or staff who end the permit, do to a case."""

    effect: Effect
    state: Literal["waiting", "refused", "applies"]
    case: CaseLink | None = None
    """The other case, which the caller may be unable to open. None if staff ended the permit."""
    type_title: Texts | None = None
    at: datetime
    """When the other case was submitted or decided, or the permit was ended."""
    round: int = 0
    """How many decisions of the case behind the effect had been set aside by then."""
    reason: str = ""
    """Why staff ended the permit."""
    is_released: bool = False
    """Whether staff have let the work go on in spite of it."""
    letter_id: str | None = None
    """The decision letter of a dispensation or revision, which every firm on the case can open."""
    answers: list[tuple[Texts, Texts]] = []
    """What an approved dispensation or revision covers, as its letter states it."""
    conditions: list[str] = []
    """Its conditions that must be documented, in this case's checklist."""
    undocumented: list[str] = []
    drawings: list[Drawing] = []
    """The drawings of an approved revision."""
    replaces: list[str] | None = None
    """The `first_version` of each drawing that they replace; None means those of their kind."""

    @property
    def holds_work(self) -> bool:
        """Whether the work must wait. After a refused revision, the approved plans still apply."""
        is_open = self.state == "waiting" or (self.state, self.effect) == ("refused", "holds")
        return is_open and not self.is_released

    @property
    def ends_permit(self) -> bool:
        return self.effect in ("replaces", "ends")

    @property
    def key(self) -> str:
        """Identifies a hold. A released hold returns if its case is refused or reopened."""
        return f"{self.case and self.case.case_id}:{self.state}:{self.round}"
