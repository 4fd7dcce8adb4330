"""What is stored about other cases' effects on a case, and which drawings follow from them."""

from __future__ import annotations

from collections.abc import Sequence

from pydantic import BaseModel, ConfigDict

from services.cases.contract.types.effects import CaseEffect, Drawing


class Effects(BaseModel):
    """The facts about a case's followers, and `current`, which is derived from them."""

    model_config = ConfigDict(frozen=True)

    followers: list[str] = []
    """The ids of the cases with an effect that have named this one."""
    released: list[str] = []
    """The `CaseEffect.key` of each hold that staff have released."""
    ended: CaseEffect | None = None
    """Staff's ending of the permit. It does not apply to a later decision."""
    superseded: list[str] = []
    """The ids of revised drawings that the case, while handled again, has got new versions of."""
    current: list[CaseEffect] = []

    @property
    def holds(self) -> list[CaseEffect]:
        return [each for each in self.current if each.holds_work]

    @property
    def ending(self) -> CaseEffect | None:
        return next((each for each in self.current if each.ends_permit), None)

    @property
    def revisions(self) -> list[CaseEffect]:
        """The approved revisions, in the order in which they were submitted."""
        return [x for x in self.current if (x.effect, x.state) == ("amends", "applies")]

    @property
    def refusal(self) -> CaseEffect | None:
        """The first refusal that holds the work, which only staff can release."""
        return next((each for each in self.holds if each.state == "refused"), None)


class SentDrawings(BaseModel):
    """What a case's form does not say about its drawings."""

    model_config = ConfigDict(frozen=True)

    added: list[str] = []
    """The ids of the drawings that were sent after the form."""
    replaces: list[str] | None = None
    """For a revision, see `CaseEffect.replaces`."""


def revise(
    drawings: Sequence[Drawing], revisions: Sequence[CaseEffect]
) -> tuple[list[Drawing], dict[str, str]]:
    """Return the drawings after the revisions, and the next version of each replaced one, by id."""
    current, replaced = list(drawings), dict[str, str]()
    for revision in (each for each in revisions if each.drawings):
        new, old = revision.drawings, replaced_by(revision.drawings, revision.replaces, current)
        if len(new) == len(old) == 1:  # the same drawing, even if a revision between is reversed
            same = old[0].model_dump(include={"label", "kind", "first_version"})
            new = [new[0].model_copy(update=same)]
        replaced |= {each.document_id: new[0].document_id for each in old}
        current = [*new, *(each for each in current if each not in old)]
    return current, replaced


def replaced_by(
    new: Sequence[Drawing], replaces: Sequence[str] | None, current: Sequence[Drawing]
) -> list[Drawing]:
    """Return the current drawings that a revision with the drawings `new` replaces."""
    if replaces is None:
        return [each for each in current if each.kind in {x.kind for x in new}]
    return [each for each in current if each.first_version in replaces]
