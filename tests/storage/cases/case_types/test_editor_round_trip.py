"""Every shipped case type passes through the editor's rendered forms unchanged."""

from __future__ import annotations

from copy import deepcopy

import pytest

from gateway.features.case_types.editor.content import Part, fields_of, has_location
from gateway.features.case_types.editor.dependents import Removed, release
from gateway.features.case_types.editor.review import address, missing_languages
from gateway.features.case_types.editor.sections import WORK_LISTS
from gateway.platform.texts import texts
from services.cases.catalogue import checks
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import HERE, read_type
from services.cases.catalogue.shared_parts import shared_parts
from services.cases.contract.operations.type_drafts import GetTypeDraft
from tests.storage.cases.case_types.editor import Editor
from tests.storage.cases.conftest import shipped_types
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import ADMINISTRATOR
from tests.support.sampling import sample

pytestmark = pytest.mark.slow

CODES = sorted(file.stem.upper().replace("_", "-") for file in (HERE / "types").glob("*.yaml"))


def pages_of(source: Part) -> dict[str, Part]:
    """Return the address of every form of a type, with the part that it edits."""
    code = source["code"]
    pages = {address(code, "/om"): {"code": code}}
    for step in source["steps"]:
        pages[address(code, "/steg", steg=step["key"])] = {**step, "fields": []}
    for field in fields_of(source):
        pages[address(code, "/sporsmal", felt=field["name"])] = field
        for column in field.get("columns", []):
            pages[address(code, "/sporsmal", felt=field["name"], kolonne=column["name"])] = column
    sections = {key: [source[key]] for key in ("quick", "work") if key in source}
    sections |= {key: source.get("work", {}).get(key, []) for key in WORK_LISTS}
    for name, entries in (sections | {"rules": source.get("rules", [])}).items():
        for at, entry in enumerate(entries):
            pages[address(code, "/innstilling", avsnitt=name, nr=str(at))] = entry
    return pages


@pytest.mark.anyio
@pytest.mark.parametrize("code", sample(CODES, quick=["RORM", "VMAL"]))
async def test_saving_every_form_changes_nothing(editor: Editor, driver: Driver, code: str) -> None:
    """A part that is identical in several types, as a block's fields are, is posted once."""
    types = {each.definition.code: each for each in shipped_types()}
    shipped, earlier = types[code], CODES[: CODES.index(code)]
    covered = [part for other in earlier for part in pages_of(types[other].source).values()]
    for page, part in pages_of(shipped.source).items():
        if part not in covered:
            await editor.save(page)
    draft = driver.request(GetTypeDraft(code=code), ADMINISTRATOR)
    version = {"version": shipped.definition.version}
    assert draft.saved_at is not None
    assert {**draft.content, **version} == shipped.source
    exported = read_type((await editor.client.get(address(code, "/yaml"))).text)
    assert CaseType({**exported, **version}).fingerprint == shipped.fingerprint


def test_removing_any_question_or_choice_leaves_no_dangling_reference() -> None:
    for shipped in shipped_types():
        for at, original in enumerate(fields_of(shipped.source)):
            choices = [each["value"] for each in original.get("choices", [])]
            for choice in [None, *(choices if len(choices) > 1 else [])]:
                content = deepcopy(shipped.source)
                field = fields_of(content)[at]
                if choice:
                    del field["choices"][choices.index(choice)]
                else:
                    for step in content["steps"]:
                        step["fields"] = [each for each in step["fields"] if each is not field]
                release(content, Removed({field["name"]}, choice))
                if has_location(content):
                    left = CaseType(content, published=True)
                    assert checks.faults(left.definition, content) == [], (field["name"], choice)
                    if quick := left.definition.quick:
                        assert {*quick.ask, *quick.preset, *quick.scan} <= left.fields.keys()


def test_shipped_types_have_every_translation_and_help_text() -> None:
    for shipped in shipped_types():
        assert missing_languages(shipped.source) == [], shipped.definition.code
        assert [name for name, field in shipped.fields.items() if not field.help] == []


def test_every_shared_block_has_a_title() -> None:
    names = [block.name for block in shared_parts().blocks]
    assert "owner" in names
    assert [name for name in names if not texts().has(f"type_editor.block.{name}")] == []
