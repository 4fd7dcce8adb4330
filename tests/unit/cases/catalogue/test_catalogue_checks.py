"""Every check in the catalogue loader rejects the mistake that it is meant for."""

from __future__ import annotations

import copy
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any

import pytest

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.faults import CatalogueInvalid
from services.cases.catalogue.files import HERE, read_type, read_types
from services.cases.catalogue.form_check import required
from services.cases.contract.types.enums import FaultCode

Source = dict[str, Any]
TEXT = {"nb": "Felt", "nn": "Felt", "en": "Field"}
PROPERTIES = {
    "name": "properties",
    "type": "properties",
    "required": True,
    "label": TEXT,
    "help": TEXT,
}
CHOICE = {
    "name": "kind",
    "type": "choice",
    "label": TEXT,
    "help": TEXT,
    "choices": [{"value": "a", "label": TEXT}, {"value": "b", "label": TEXT}],
}
DEPENDENT = {
    "name": "more",
    "type": "text",
    "label": TEXT,
    "help": TEXT,
    "shown_when": {"kind": ["a"]},
}
GOOD: Source = {
    "code": "TEST",
    "version": 1,
    "order": 1,
    "class": "notice",
    "topic": "work",
    "lifecycle": "decision",
    "title": TEXT,
    "summary": TEXT,
    "for_whom": TEXT,
    "how_long": TEXT,
    "professions": ["rorlegger"],
    "manual": "/hjelp/test",
    "deadline": {"weeks": 3},
    "appeal_weeks": 3,
    "appeal_body": TEXT,
    "steps": [{"key": "work", "title": TEXT, "fields": [PROPERTIES, CHOICE, DEPENDENT]}],
}


def _fields(source: Source) -> list[dict[str, Any]]:
    fields: list[dict[str, Any]] = source["steps"][0]["fields"]
    return fields


def _rows(**changes: Any) -> dict[str, Any]:
    column = {"name": "length", "type": "number", "label": TEXT}
    group = {"name": "g", "type": "rows", "label": TEXT, "help": TEXT, "columns": [column]}
    return {**group, **changes}


def _duty(source: Source, **fields: Any) -> None:
    duty = {"code": "report", "label": TEXT, "help": TEXT, **fields}
    source["work"] = {"duties": [duty]}


def _rule(source: Source, **fields: Any) -> None:
    _fields(source).append({"name": "n", "type": "number", "label": TEXT, "help": TEXT})
    _fields(source).append(_rows())
    source["rules"] = [{"kind": "order", "fields": ["n", "g.length"], "says": TEXT, **fields}]


def _means(*entries: dict[str, Any], **more: Any) -> Callable[[Source], object]:
    return lambda source: source.update(approval=list(entries), **more)


def _with_role(role: str, *kinds: str) -> Callable[[Source], object]:
    fields = [DEPENDENT | {"name": f"f{at}", "type": x, "role": role} for at, x in enumerate(kinds)]
    return lambda source: _fields(source).extend(fields)


BUILD = {"means": "permit_to_build", "waits": True}
LEADS = [{"value": "a", "label": TEXT, "leads_to": "TEST"}, {"value": "b", "label": TEXT}]
SPOILT: list[tuple[FaultCode, str, Callable[[Source], object]]] = [
    ("approval_unreachable", "approval.1", _means(BUILD, BUILD | {"when": {"kind": ["a"]}})),
    ("approval_waits", "approval.0", _means({"means": "work_done", "waits": True})),
    ("approval_waits", "approval.0", _means({"means": "permit_to_build"})),
    (
        "approval_class",
        "approval.0",
        _means(BUILD, lifecycle="statement", **{"class": "statement"}),
    ),
    (
        "approval_without_work",
        "approval.0",
        _means({"means": "statement"}, work={"orders": ["tapping"]}),
    ),
    ("no_earlier_field", "approval.0.when", _means(BUILD | {"when": {"nowhere": ["a"]}})),
    ("rule_field", "approval.0.passed", _means(BUILD | {"passed": ["kind"]})),
    ("rule_field", "decision.states", _means(decision={"states": ["nowhere"]})),
    ("role_misplaced", "steps.work.fields.f0.role", _with_role("stop_fees", "text")),
    ("role_without_work", "steps.work.fields.f0.role", _with_role("stop_fees", "yes_no")),
    ("role_alone", "steps.work.fields.f0.role", _with_role("old_meter_reading", "number")),
    ("stands_twice", "steps.work.fields.f1.role", _with_role("done_on", "date", "date")),
    ("leads_misplaced", "steps.work.fields.kind", lambda s: _fields(s)[1].update(choices=LEADS)),
    ("stands_twice", "steps", lambda s: _fields(s).append(copy.deepcopy(CHOICE))),
    ("stands_twice", "steps", lambda s: s["steps"].append({**s["steps"][0], "fields": []})),
    (
        "no_earlier_field",
        "steps.work.fields.more.shown_when",
        lambda s: _fields(s)[2].update(shown_when={"nowhere": ["a"]}),
    ),
    (
        "no_earlier_field",
        "steps.work.fields.kind.shown_when",
        lambda s: _fields(s)[1].update(shown_when={"more": ["a"]}),
    ),
    (
        "impossible_value",
        "steps.work.fields.more.required_when",
        lambda s: _fields(s)[2].update(required_when={"kind": ["c"]}),
    ),
    (
        "no_values",
        "steps.work.fields.more.shown_when",
        lambda s: _fields(s)[2].update(shown_when={"kind": []}),
    ),
    (
        "not_a_decider",
        "steps.work.fields.more.shown_when",
        lambda s: _fields(s)[2].update(shown_when={"properties": ["a"]}),
    ),
    ("language_missing", "title", lambda s: s.update(title={"nn": "x", "en": "x"})),
    (
        "language_missing",
        "steps.work.fields.kind.choices.a.label",
        lambda s: _fields(s)[1].update(
            choices=[{"value": "a", "label": {"nb": "", "nn": "x", "en": "x"}}]
        ),
    ),
    (
        "language_missing",
        "steps.work.fields.kind.label",
        lambda s: _fields(s)[1].update(label={}),
    ),
    ("choices_misplaced", "steps.work.fields.kind", lambda s: _fields(s)[1].update(choices=[])),
    (
        "stands_twice",
        "steps.work.fields.kind.choices",
        lambda s: _fields(s)[1].update(choices=[CHOICE["choices"][0]] * 2),
    ),
    ("kind_misplaced", "steps.work.fields.more", lambda s: _fields(s)[2].update(kind="FOTO")),
    (
        "refers_misplaced",
        "steps.work.fields.more",
        lambda s: _fields(s)[2].update(refers_to="open"),
    ),
    ("limits_misplaced", "steps.work.fields.more", lambda s: _fields(s)[2].update(unit="m")),
    ("limits_misplaced", "steps.work.fields.more", lambda s: _fields(s)[2].update(most=3)),
    (
        "minimum_over_maximum",
        "steps.work.fields.n",
        lambda s: _fields(s).append(
            {"name": "n", "type": "number", "label": TEXT, "help": TEXT, "minimum": 2, "maximum": 1}
        ),
    ),
    (
        "required_twice",
        "steps.work.fields.more",
        lambda s: _fields(s)[2].update(required=True, required_when={"kind": ["a"]}),
    ),
    ("no_property", "steps", lambda s: _fields(s)[0].update(required=False)),
    (
        "closes_before_opens",
        "closes_at",
        lambda s: s.update(opens_at="2026-02-01T00:00:00Z", closes_at="2026-01-01T00:00:00Z"),
    ),
    ("no_time_zone", "opens_at", lambda s: s.update(opens_at="2026-02-01T00:00:00")),
    ("appeal_halfway", "appeal_weeks", lambda s: s.update(appeal_body=None)),
    ("columns_misplaced", "steps.work.fields.g", lambda s: _fields(s).append(_rows(columns=[]))),
    (
        "columns_misplaced",
        "steps.work.fields.g.columns.p",
        lambda s: _fields(s).append(
            _rows(columns=[{"name": "p", "type": "properties", "label": TEXT}])
        ),
    ),
    (
        "column_conditions",
        "steps.work.fields.g.columns.c",
        lambda s: _fields(s).append(
            _rows(
                columns=[
                    {"name": "c", "type": "date", "label": TEXT, "shown_when": {"kind": ["a"]}}
                ]
            )
        ),
    ),
    ("rule_field", "rules.0", lambda s: _rule(s, fields=["n", "nowhere"])),
    ("rule_field", "rules.0", lambda s: _rule(s, fields=["n", "kind"])),
    ("not_a_decider", "rules.0", lambda s: _rule(s, when={"n": ["1"]})),
    ("rule_kind", "rules.0", lambda s: _rule(s, fields=["n"])),
    ("rule_kind", "rules.0", lambda s: _rule(s, kind="sum")),
    ("rule_kind", "rules.0", lambda s: _rule(s, days=3)),
    ("rule_kind", "rules.0", lambda s: _rule(s, kind="within", days=3, fields=["n"] * 3)),
    ("unknown_key", "deadline.more", lambda s: s.update(deadline={"weeks": 1, "more": CHOICE})),
    ("rule_field", "work.duties.0.counted_from", lambda s: _duty(s, counted_from="kind")),
    ("no_earlier_field", "work.duties.0.shown_when", lambda s: _duty(s, shown_when={"x": ["a"]})),
    ("wrong_value", "lifecycle", lambda s: s.update(lifecycle="unknown")),
    ("wrong_value", "deadline", lambda s: s.update(deadline={"weeks": 1, "working_days": 1})),
    ("unknown_key", "unknown", lambda s: s.update(unknown=1)),
    ("missing", "summary", lambda s: s.pop("summary")),
    ("wrong_value", "steps.work.fields.kind.type", lambda s: _fields(s)[1].update(type="colour")),
]


def test_valid_type_is_accepted() -> None:
    assert CaseType(copy.deepcopy(GOOD)).definition.code == "TEST"


def test_type_can_be_open_for_a_limited_period() -> None:
    january = {"opens_at": "2026-01-01T00:00:00Z", "closes_at": "2026-02-01T00:00:00Z"}
    definition = CaseType(copy.deepcopy(GOOD) | january).definition
    days = ((2025, 12, 31), (2026, 1, 1), (2026, 1, 31), (2026, 2, 1))
    is_open = [definition.is_open(datetime(*day, tzinfo=UTC)) for day in days]
    assert is_open == [False, True, True, False]


@pytest.mark.parametrize("when", [{}, {"kind": ["a"]}])
def test_rule_over_a_column_is_valid(when: dict[str, list[str]]) -> None:
    source = copy.deepcopy(GOOD)
    _rule(source, when=when)
    assert CaseType(source).definition.rules


@pytest.mark.parametrize(
    ("code", "place", "spoil"), SPOILT, ids=[f"{code}-{place}" for code, place, _ in SPOILT]
)
def test_invalid_definition_is_refused_with_its_location(
    code: FaultCode, place: str, spoil: Callable[[Source], object]
) -> None:
    source = copy.deepcopy(GOOD)
    spoil(source)
    with pytest.raises(CatalogueInvalid, match=code) as refusal:
        CaseType(source)
    assert (code, place) in {(fault.code, fault.place) for fault in refusal.value.faults}


def test_fingerprint_depends_on_content_not_key_order() -> None:
    turned = dict(reversed(list(copy.deepcopy(GOOD).items())))
    assert CaseType(copy.deepcopy(GOOD)).fingerprint == CaseType(turned).fingerprint
    assert CaseType({**GOOD, "order": 2}).fingerprint != CaseType(copy.deepcopy(GOOD)).fingerprint


@pytest.mark.parametrize(
    ("text", "code", "line"),
    [
        ("steps:\n- {block: nowhere}", "unknown_block", 2),
        ("steps:\n- key: a\n  fields:\n  - block: owner\n    only: [nobody]", "rule_field", 4),
        ("steps:\n- key: a\n  fields:\n  - block: owner\n    colour: red", "unknown_key", 5),
        (
            "steps:\n- key: a\n  fields:\n  - {name: f, type: attachment, kind: NOPE}",
            "unknown_attachment",
            4,
        ),
        ("steps:\n- key: a\n  fields:\n  - {name: f, choices: nope}", "unknown_list", 4),
        ("appeal_body: nobody", "unknown_list", 1),
        ("code: X\norder: =nope", "unknown_number", 2),
        ("code: X\ntitle: {nb: 'om {nope} dager'}", "unknown_number", 2),
        ("- a list", "not_a_mapping", 1),
        ("code: X\n\t- y", "not_yaml", 2),
    ],
)
def test_invalid_source_text_is_refused_with_its_line(text: str, code: str, line: int) -> None:
    with pytest.raises(CatalogueInvalid) as refusal:
        read_type(text)
    assert [(fault.code, fault.line) for fault in refusal.value.faults] == [(code, line)]


def test_field_error_has_the_right_line_after_a_block() -> None:
    text = (HERE / "types" / "plug.yaml").read_text(encoding="utf-8")
    line = next(at for at, words in enumerate(text.splitlines(), 1) if "name: stop_fees" in words)
    spoilt = text.replace(
        "- name: stop_fees\n        type: yes_no", "- name: stop_fees\n        type: maybe"
    )
    with pytest.raises(CatalogueInvalid) as refusal:
        CaseType(read_type(spoilt))
    fault = refusal.value.faults[0]
    assert (fault.code, fault.place, fault.line) == (
        "wrong_value",
        "steps.work.fields.stop_fees.type",
        line + 1,
    )


def test_every_catalogue_file_is_valid() -> None:
    for source in read_types():
        for field in CaseType(source).fields.values():
            assert field.type != "attachment" or (field.accept and field.label["nn"])


def test_no_block_list_or_number_is_unused() -> None:
    texts = "".join(file.read_text() for file in HERE.glob("*/*.yaml"))
    listed = [*_keys("choices.yaml"), *_keys("numbers.yaml")]
    listed.remove("appeal_body")  # case types name an entry, not this list
    blocks = [file.stem for file in (HERE / "blocks").glob("*.yaml")]
    unused = [name for name in listed if f": {name}" not in texts and f"={name}" not in texts]
    unused = [name for name in unused if f"{{{name}}}" not in texts]
    unused += [name for name in blocks if f"block: {name}\n" not in texts]
    assert unused == []


def _keys(name: str) -> list[str]:
    lines = (HERE / name).read_text(encoding="utf-8").splitlines()
    return [line.partition(":")[0] for line in lines if line[:1].isalpha()]


def test_field_override_takes_precedence_over_a_block_override() -> None:
    text = """
steps:
- key: work
  fields:
  - {block: owner, required: false, with: {owner_name: {required: true}}}
"""
    needed = {f["name"]: f["required"] for f in read_type(text)["steps"][0]["fields"]}
    assert needed.pop("owner_name") is True
    assert set(needed.values()) == {False}


def test_an_answer_is_required_only_when_its_condition_holds() -> None:
    source = copy.deepcopy(GOOD)
    _fields(source)[2].update(shown_when={}, required_when={"kind": ["a"]})
    more = CaseType(source).fields["more"]
    assert [required(more, {"kind": kind}) for kind in "ab"] == [True, False]
