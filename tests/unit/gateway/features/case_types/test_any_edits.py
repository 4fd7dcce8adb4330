"""No sequence of edits gives an answer a new meaning, or clears one that it does not concern.

Each question, column and choice gets a serial number when it is made, as its English label. The
number shows whether a later part with the same name is the same part.
"""

from __future__ import annotations

from copy import deepcopy
from itertools import count
from random import Random

from hypothesis import given, settings
from hypothesis import strategies as st
from starlette.datastructures import FormData

from gateway.features.case_types.editor.content import fields_of
from gateway.features.case_types.editor.controls import Controls
from gateway.features.case_types.editor.question import apply, locate, new_question
from gateway.ui.forms import PostedForm
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.comparison import dropped
from services.cases.catalogue.files import read_type
from services.cases.catalogue.shared_parts import shared_parts
from services.cases.contract.meanings import paths_in
from tests.support.documentation import example

LONG = "Skal det graves i nærheten av eksisterende"
LABELS = ("< 32 mm", "> 32 mm", f"{LONG} vannledning", f"{LONG} kabel")
TYPES = ("text", "number", "yes_no", "choice", "choices", "rows")
EDITS = ("add", "replace", "remove", "reword", "retype", "unit", "item", "reword_item", "publish")
START = CaseType(read_type(example("case-types.md", "yaml"))).source | {"quick": None}


class Edits:
    def __init__(self, dice):
        self.dice, self.serials, self.versions = dice, count(), []
        self.content = deepcopy({key: part for key, part in START.items() if part})
        self.step = self.content["steps"][-1]
        self.step["fields"] = []

    def publish(self):
        self.versions.append(CaseType(self.content | {"version": 1001 + len(self.versions)}))

    def post(self, question, **changes):
        field, (items, key) = question.field, question.items
        form = {"type": field["type"], "unit": field.get("unit", ""), "shown": "always"}
        form |= {f"label.{code}": text for code, text in field.get("label", {}).items()}
        for item in items:
            form |= {f"item.{item[key]}.{code}": text for code, text in item["label"].items()}
        posted = FormData({f"q.{k}": v for k, v in (form | changes | {"required": "no"}).items()})
        taken = [path for each in self.versions for path in paths_in(each.definition)]
        apply(question, Controls(PostedForm(posted)), shared_parts(), taken)
        for part in (field, *question.items[0]):
            part["label"].setdefault("en", str(next(self.serials)))

    def edit(self, kind):
        pick, fields = self.dice.choice, self.step["fields"]
        label = pick(LABELS)
        new_items = {"new_choices": label, "new_columns": label}
        if kind in ("remove", "replace") and fields:
            fields.remove(pick(fields))
        if kind in ("add", "replace") or not fields:
            new = {"label.nb": label, "type": pick(TYPES), "unit": "m", **new_items}
            self.post(new_question(self.content, self.step), **new)
        field = pick(fields)
        column = pick(["", *(each["name"] for each in field.get("columns", []))])
        question = locate(self.content, field["name"], column, "")
        items, key = question.items
        if kind == "reword":
            self.post(question, **{"label.nb": label})
        elif kind == "retype":
            self.post(question, type=pick(TYPES[:4] if column else TYPES), **new_items)
        elif kind == "unit":
            self.post(question, unit=pick(["m", "cm", ""]))
        elif kind == "item" and items:
            items.remove(pick(items))
            self.post(question, **new_items)
        elif kind == "reword_item" and items:
            self.post(question, **{f"item.{pick(items)[key]}.nb": label})
        elif kind == "publish":
            self.publish()


def possible_answers(field):
    """Yield each answer to a field with all that gives it meaning."""
    kind, label = field["type"], field["label"]
    requested = (kind, field.get("unit"), label["en"] if kind in ("text", "rows") else label)
    for choice in field.get("choices", []):
        yield (
            choice["value"] if kind == "choice" else [choice["value"]],
            (requested, choice["label"]),
        )
    for column in field.get("columns", []):
        for cell, meaning in possible_answers(column):
            yield [{column["name"]: cell}], (requested, meaning)
    if kind in (plain := {"text": "1", "number": 1, "yes_no": False}):
        yield plain[kind], requested


def answers_to(case_type):
    fields = fields_of(case_type.source)
    return [({x["name"]: value}, means) for x in fields for value, means in possible_answers(x)]


@settings(max_examples=150)
@given(st.lists(st.sampled_from(EDITS), min_size=4, max_size=20), st.integers(0, 2**32))
def test_an_answer_is_kept_exactly_when_it_means_the_same(kinds, seed):
    edits = Edits(Random(seed))
    for kind in ("add", "add", "add", "publish", *kinds, "publish"):
        edits.edit(kind)
    *earlier, newest = edits.versions
    now = answers_to(newest)
    for old in earlier:
        for answer, meaning in answers_to(old):
            assert (not dropped(old, newest, answer)) == ((answer, meaning) in now), meaning
