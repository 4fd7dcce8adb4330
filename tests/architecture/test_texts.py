"""Every user-facing string exists in three languages and is used."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from gateway.platform.texts import texts
from gateway.ui.navigation import ADMINISTRATION, ENTRIES
from services.chassis.i18n import LANGUAGES, Catalogue
from services.documents.letters.letter import catalogue as letter_texts
from services.notify.delivery.messages.catalogue import FOLDER, messages, phrases
from tests.architecture.checks.sources import files, python
from tests.architecture.checks.wording import idle, literals, missing, unused
from tests.architecture.dynamic_prefixes import DYNAMIC_PREFIXES
from tests.architecture.verdict import none_of
from tests.architecture.vocabularies import CLOSED, SENT_BY_PURPOSE

CATALOGUES: dict[str, Callable[[], Catalogue]] = {
    "gateway": texts,
    "services/documents": letter_texts,
    "services/notify": phrases,
}


@pytest.mark.parametrize("home", CATALOGUES)
def test_translations_are_consistent_across_languages(home: str) -> None:
    none_of(CATALOGUES[home]().problems())


@pytest.mark.parametrize("home", CATALOGUES)
def test_no_text_is_unused(home: str) -> None:
    requested = literals([*python(home), *files(home, ".html", ".js", ".xml", ".typ")])
    requested |= {x.label for x in ENTRIES} | {
        key for x in ADMINISTRATION for key in (x.title, x.lead)
    }
    spelled = {f"{prefix}{word}" for prefix, phrases in CLOSED.items() for word in phrases}
    known = requested | (spelled if home == "gateway" else frozenset())
    none_of(unused(CATALOGUES[home]().keys(), known, DYNAMIC_PREFIXES[home]))


@pytest.mark.parametrize("home", CATALOGUES)
def test_no_dynamic_key_prefix_is_stale(home: str) -> None:
    none_of(idle(CATALOGUES[home]().keys(), DYNAMIC_PREFIXES[home]))


@pytest.mark.parametrize("prefix", CLOSED)
def test_every_contract_value_has_a_translation(prefix: str) -> None:
    has = {language: texts().keys(language) for language in LANGUAGES}
    none_of(missing((f"{prefix}{word}" for word in CLOSED[prefix]), has))


def test_every_message_template_is_complete() -> None:
    none_of(line for message in messages().values() for line in message.problems())


def test_every_message_template_is_used() -> None:
    named = literals(python("services/notify")) | SENT_BY_PURPOSE
    none_of(f"{key}: no code sends it" for key in {*messages()} - named)
    folders = {folder.name for folder in FOLDER.iterdir() if (folder / "nb.yaml").exists()}
    assert folders == {*messages()}


def test_unused_and_missing_texts_are_found() -> None:
    keys = ["a.used", "a.left", "status.draft", "count.one", "count.other"]
    assert unused(keys, {"a.used", "count"}, {"status.": "why"}) == ["a.left: no code asks for it"]
    assert idle(keys, {"status.": "", "gone.": ""}) == ["gone.: no text begins so"]
    assert missing(["a.used"], {"nb": keys, "nn": []}) == ["nn a.used: no text"]
