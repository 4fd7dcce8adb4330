"""Every shipped case type passes through the editor's rendered forms unchanged."""

from __future__ import annotations

import json
from copy import deepcopy

import pytest

from gateway.features.case_types.editor.content import fields_of, has_location
from gateway.features.case_types.editor.dependents import Removed, release
from gateway.features.case_types.editor.review import address, missing_languages
from gateway.platform.texts import texts
from services.cases.catalogue import checks
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_type
from services.cases.catalogue.shared_parts import shared_parts
from services.cases.contract.operations.type_drafts import GetTypeDraft
from tests.storage.cases.case_types.editor import Editor
from tests.storage.cases.conftest import shipped_types
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import ADMINISTRATOR


@pytest.mark.anyio
@pytest.mark.timeout(300)
async def test_saving_every_form_changes_no_shipped_type(editor: Editor, desk: Desk) -> None:
    """A field that is identical in several types, as those of a block are, is posted once."""
    posted: set[str] = set()
    for shipped in shipped_types():
        code = shipped.definition.code
        pages = {address(code, "/om"): code}
        for step in shipped.source["steps"]:
            pages[address(code, "/steg", steg=step["key"])] = json.dumps({**step, "fields": []})
        for field in fields_of(shipped.source):
            pages[address(code, "/sporsmal", felt=field["name"])] = json.dumps(field)
            for column in field.get("columns", []):
                page = address(code, "/sporsmal", felt=field["name"], kolonne=column["name"])
                pages[page] = json.dumps(column)
        for page, part in pages.items():
            if part not in posted:
                await editor.save(page)
                posted.add(part)
        draft = desk.ask(GetTypeDraft(code=code), ADMINISTRATOR)
        version = {"version": shipped.definition.version}
        assert draft.saved_at is not None
        assert {**draft.content, **version} == shipped.source, code
        exported = read_type((await editor.client.get(address(code, "/yaml"))).text)
        assert CaseType({**exported, **version}).fingerprint == shipped.fingerprint, code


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
