"""Applies the forms about the case type as a whole: its texts, deadlines and who may apply."""

from __future__ import annotations

from copy import deepcopy
from typing import get_args

from gateway.features.case_types.editor.content import Part, put
from gateway.features.case_types.editor.controls import Controls
from services.cases.contract.types.enums import Topic
from services.cases.contract.types.type_drafts import SharedParts
from services.chassis.i18n import LANGUAGES
from services.identity.contract.types.trades import Trades

CLASSES = {
    "application": ("decision", "decision"),
    "notice": ("notice", "decision"),
    "statement": ("statement", "statement"),
}
"""The lifecycle and the final letter of each class that a utility can give its own types."""
OPTIONAL_PARTS = ("competence",)
"""Keys without controls, which the editor can only retain or delete."""
LONGEST_DEADLINE = {"weeks": 52, "working_days": 250}
MAX_WEEKS = 26
USUAL_WEEKS = 3
"""The default time to answer, and the time to appeal in forvaltningsloven section 29."""
NEW_TYPE: Part = {
    "order": 100,
    "manual": "/hjelp/sende-inn",
    "deadline": {"weeks": USUAL_WEEKS},
    "how_long": {
        "nb": "Svar innen {time}.",
        "nn": "Svar innan {time}.",
        "en": "Answer within {time}.",
    },
}


def new_type(controls: Controls, parts: SharedParts, trades: Trades) -> Part:
    """Return the definition of a new case type. Raises InvalidRequest."""
    content = deepcopy({**NEW_TYPE, "steps": parts.first_steps})
    content["title"] = controls.texts("t.title")
    content["summary"] = controls.texts("t.summary", long=True)
    _set_class(content, controls)
    _set_professions(content, controls, trades)
    controls.ensure_valid()
    titles = [each.title for each in trades.professions if each.code in content["professions"]]
    content["for_whom"] = {
        code: ", ".join(title.get(code) or title["nb"] for title in titles) for code in LANGUAGES
    }
    if content["class"] != "statement":
        content.update(appeal_weeks=USUAL_WEEKS, appeal_body=parts.appeal_bodies[0].label)
    return content


def copied_type(controls: Controls, original: Part) -> Part:
    """Return a copy under a new title. The original retains its former names and its links."""
    content = {**original, "title": controls.texts("t.title"), "old_names": []}
    controls.ensure_valid()
    return content


def terms_of(content: Part) -> Part:
    """Return the keys that the form about the case type can change, to detect edit conflicts."""
    elsewhere = ("steps", "rules", "quick", "approval", "decision", "work", "version")
    return {key: part for key, part in content.items() if key not in elsewhere}


def apply(content: Part, controls: Controls, parts: SharedParts, trades: Trades) -> None:
    """Change the draft as the form says. Raises InvalidRequest; discard the draft then."""
    content["title"] = controls.texts("t.title")
    for key in ("summary", "for_whom", "how_long"):
        content[key] = controls.texts(f"t.{key}", long=True)
    rows = range(len(content.get("preconditions", [])) + 1)
    listed = (controls.texts(f"t.preconditions.{at}", required=False, long=True) for at in rows)
    content["preconditions"] = [text for text in listed if text]
    content["keywords"] = controls.lines("t.keywords")
    content["topic"] = controls.one_of("t.topic", get_args(Topic))
    if content["class"] in CLASSES:
        _set_class(content, controls)
    _set_professions(content, controls, trades)
    _set_qualifications(content, controls, trades)
    _set_deadlines(content, controls, parts)
    for key in set(OPTIONAL_PARTS) & set(controls.form.all("t.drop")):
        content.pop(key, None)
    controls.ensure_valid()


def _set_class(content: Part, controls: Controls) -> None:
    chosen = controls.one_of("t.class", CLASSES)
    if chosen in CLASSES and chosen != content.get("class"):
        lifecycle, letter = CLASSES[chosen]
        letters = ["receipt", "deficiency", letter]
        content.update({"class": chosen, "lifecycle": lifecycle, "letters": letters})


def _set_professions(content: Part, controls: Controls, trades: Trades) -> None:
    before = content.get("professions", [])
    known = [*before, *(each.code for each in trades.professions)]
    content["professions"] = controls.some_of("t.professions", known, before)
    if not content["professions"]:
        controls.refuse("t.professions", "editor_no_profession")


def requirements(content: Part, trades: Trades) -> dict[str, str | list[str]]:
    """Return the qualification requirements on offer by control value; a list is "one of"."""
    offered = [*(each.code for each in trades.qualifications), *content.get("qualifications", [])]
    return {requirement_value(each): each for each in offered}


def requirement_value(requirement: str | list[str]) -> str:
    """Return the control value of a qualification requirement."""
    return requirement if isinstance(requirement, str) else "|".join(["", *requirement])


def _set_qualifications(content: Part, controls: Controls, trades: Trades) -> None:
    offered = requirements(content, trades)
    before = [requirement_value(each) for each in content.get("qualifications", [])]
    ticked = controls.some_of("t.qualifications", offered, before)
    content["qualifications"] = [offered[value] for value in ticked]


def appeal_bodies(content: Part, parts: SharedParts) -> Part:
    """Return the appeal bodies by control value, including one that only this type names."""
    bodies = {body.value: body.label for body in parts.appeal_bodies}
    own = content.get("appeal_body")
    return {**bodies, "own": own} if own and own not in bodies.values() else bodies


def _set_deadlines(content: Part, controls: Controls, parts: SharedParts) -> None:
    unit = controls.one_of("t.deadline_unit", LONGEST_DEADLINE)
    longest = LONGEST_DEADLINE.get(unit, LONGEST_DEADLINE["working_days"])
    content["deadline"] = {unit: controls.whole("t.deadline", 1, longest, required=True)}
    content["answer_weeks"] = controls.whole("t.answer_weeks", 1, MAX_WEEKS, required=True)
    bodies = appeal_bodies(content, parts)
    body = bodies.get(controls.one_of("t.appeal_body", [*bodies, "none"]))
    put(content, "appeal_body", body)
    weeks = controls.whole("t.appeal_weeks", 1, MAX_WEEKS, required=True) if body else None
    put(content, "appeal_weeks", weeks)
