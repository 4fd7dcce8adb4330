"""A declared form control, from which the editor both renders and reads one key of a part."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

from gateway.features.case_types.editor.content import Part
from gateway.features.case_types.editor.controls import LONGEST_TEXT, Controls

Widget = Literal[
    "texts", "long_texts", "text", "number", "whole", "flag", "one", "some", "ordered", "condition",
    "exception",
]  # fmt: skip
"""An `exception` is a condition that cannot always hold."""
SPARE_POSITIONS = 3


@dataclass(frozen=True)
class Setting:
    """The control for one key. A dot in `key` leads into a nested mapping: `preset.depth`."""

    key: str
    widget: Widget
    label: str
    options: Mapping[str, str] = field(default_factory=dict)
    """Labels by value."""
    required: bool = False
    """Whether a value must be given. A required condition does not offer the choice "never"."""
    default: Any = None
    limits: tuple[int, int] = (0, 100)
    """The range of a whole number, or of the number of ordered options."""
    help: str = ""
    group: str = ""
    """The heading of the collapsed group that contains the control."""

    @property
    def name(self) -> str:
        """The name of the control."""
        return f"p.{self.key}"

    def value(self, part: Part) -> Any:
        """Return the stored value, or else the default."""
        *parents, last = self.key.split(".")
        for key in parents:
            part = part.get(key, {})
        value = part.get(last, self.default)
        return ("yes" if value else "no") if isinstance(value, bool) else value

    def positions(self, part: Part) -> list[str]:
        """Return the ordered options, followed by empty positions for more."""
        return [*(self.value(part) or []), *[""] * SPARE_POSITIONS][: self.limits[1]]

    def apply(self, part: Part, controls: Controls, deciders: list[Part]) -> None:
        """Store the posted value, or delete the key if the control is empty."""
        if self.widget in ("condition", "exception"):
            value = self._condition(part, controls, deciders)
        elif (value := self._read(part, controls)) in ("", [], {}):
            value = None
        *parents, last = self.key.split(".")
        for key in parents:
            part = part.setdefault(key, {})
        if value is None:
            part.pop(last, None)
        else:
            part[last] = value

    def _read(self, part: Part, controls: Controls) -> Any:
        name, required = self.name, self.required
        value: Any
        match self.widget:
            case "texts" | "long_texts":
                value = controls.texts(name, required=required, long=self.widget == "long_texts")
            case "number":
                value = controls.number(name)
                value = int(value) if value is not None and value.is_integer() else value
            case "whole":
                value = controls.whole(name, *self.limits, required=required)
            case "flag":
                value = controls.one_of(name, ("yes", "no")) == "yes"
            case "one":
                value = controls.one_of(name, self.options if required else ["", *self.options])
            case "some":
                value = controls.some_of(name, self.options, self.value(part) or [])
            case "ordered":
                value = self._ordered(part, controls)
            case _:
                value = controls.line(name, LONGEST_TEXT)
        return value

    def _ordered(self, part: Part, controls: Controls) -> list[str]:
        names = (f"{self.name}.{at}" for at in range(len(self.positions(part))))
        chosen = (controls.one_of(name, ["", *self.options]) for name in names)
        distinct = list(dict.fromkeys(filter(None, chosen)))
        if len(distinct) < self.limits[0]:
            controls.refuse(f"{self.name}.0", "editor_too_few", fewest=self.limits[0])
        return distinct

    def _condition(self, part: Part, controls: Controls, deciders: list[Part]) -> Any:
        always = ["always"] if self.widget == "condition" else []
        mode = controls.one_of(self.name, ("never", *always, "when"))
        if mode != "when":
            return {} if mode == "always" else None
        condition = controls.condition(self.name, deciders, self.value(part) or {})
        if not condition:
            controls.refuse(self.name, "editor_no_condition")
        return condition
