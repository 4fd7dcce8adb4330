"""Translation between a form's field names and the roles by which code reads them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class Roles:
    """The roles of one form."""

    renamed: Mapping[str, str]
    """The field of each role that is not named after it; empty if that name is used otherwise."""

    def name(self, role: str) -> str:
        """Return the name of the field that has the role, if the form has one."""
        return self.renamed.get(role, role)

    def read(self, form: Mapping[str, Any]) -> dict[str, Any]:
        """Return the answers by role. Those without a role retain their names."""
        moved = {*self.renamed, *self.renamed.values()}
        rest = {name: value for name, value in form.items() if name not in moved}
        return rest | {role: form[name] for role, name in self.renamed.items() if name in form}

    def write(self, answers: Mapping[str, Any]) -> dict[str, Any]:
        """Return answers that are given by role under the names of their fields."""
        return {name: value for role, value in answers.items() if (name := self.name(role))}
