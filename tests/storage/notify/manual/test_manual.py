"""The utility's own manual chapters: versions, and searches that found nothing."""

from __future__ import annotations

from typing import Any

import pytest

from services.chassis.messages import Actor, InvalidRequest
from services.notify.contract.operations.manual import (
    DropManualChapter,
    ListManualChapters,
    ListManualQuestions,
    ListManualVersions,
    NoteManualQuestion,
    SettleManualQuestion,
    WriteManualChapter,
)
from services.notify.contract.operations.public_files import PutPicture
from services.notify.contract.types.public_files import Caption
from services.notify.manual import store as manual
from tests.storage.notify.desk import OTHER_UTILITY, UTILITY, Desk, staff

EDITOR = staff("editor")
READ = ListManualChapters(utility=UTILITY)


def chapter(words: str, **own: Any) -> WriteManualChapter:
    """Build a request that writes the chapter on downtime."""
    facts = {"slug": "nedetid", "title": {"nb": "Nedetid"}, "text": {"nb": words}, "shipped": "a1"}
    return WriteManualChapter(**{**facts, **own})


def test_readers_have_the_newest_and_all_versions_are_kept(desk: Desk) -> None:
    desk.ask(chapter("Første"), EDITOR)
    desk.ask(chapter("Andre", seen="1"), EDITOR)
    assert desk.refused(chapter("Sen", seen="1"), EDITOR) == "Overtaken"
    [read] = desk.ask(READ).items
    assert (read.text, read.version, read.written_by) == ({"nb": "Andre"}, 2, "Vera Vakt")
    assert desk.ask(ListManualChapters(utility=OTHER_UTILITY)).items == []
    desk.ask(DropManualChapter(slug="nedetid"), EDITOR)
    assert desk.ask(READ).items == []
    assert desk.refused(DropManualChapter(slug="nedetid"), EDITOR) == "ManualChapterNotFound"
    desk.ask(chapter("Tredje", seen="nothing"), EDITOR)
    kept = desk.ask(ListManualVersions(slug="nedetid"), EDITOR).items
    assert [(each.text["nb"], each.dropped) for each in kept] == [
        ("Tredje", False),
        ("Andre", True),
        ("Andre", False),
        ("Første", False),
    ]
    assert [told["number"] for told in desk.emitted("manual_changed")] == [1, 2, 3, 4]


def test_chapter_needs_the_editor_role_bokmal_and_own_pictures(desk: Desk) -> None:
    for other in (Actor(), staff("caseworker")):
        assert desk.refused(chapter("Mitt"), other) == "RoleMissing"
        for request in (
            ListManualQuestions(),
            ListManualVersions(slug="nedetid"),
            DropManualChapter(slug="nedetid"),
            SettleManualQuestion(portal="contractor", words="nøkkel"),
        ):
            assert desk.refused(request, other) == "RoleMissing"
    assert desk.refused(chapter(" "), EDITOR) == "TextMissing"
    with pytest.raises(InvalidRequest) as said:
        desk.ask(chapter("![kart](https://vann.example/kart.png)"), EDITOR)
    assert [error.field for error in said.value.errors] == ["text.nb"]
    desk.ask(chapter("Her: se bildet"), EDITOR)
    words = Caption(nb="Kart")
    picture = PutPicture(
        shown_on="manual:nedetid", document_id="d1", alt=words, caption=words, credit="Ola"
    )
    desk.ask(picture, EDITOR)
    assert desk.emitted("public_files_changed")[-1]["public_since"] is not None
    assert [file.document_id for file in desk.ask(READ, EDITOR).items[0].files] == ["d1"]
    assert desk.ask(READ).items[0].files == [], "it is not inspected yet"
    assert desk.refused(picture, staff("editor", utility=OTHER_UTILITY)) == "ManualChapterNotFound"
    desk.ask(DropManualChapter(slug="nedetid"), EDITOR)
    assert desk.refused(picture, EDITOR) == "ManualChapterNotFound"


def test_failed_searches_are_counted_anonymously(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(manual, "MAX_QUESTIONS", 2)

    def ask(*questions: str) -> None:
        for words in questions:
            asked = NoteManualQuestion(utility=UTILITY, portal="contractor", words=words)
            desk.ask(asked)

    def listed() -> list[tuple[str, int]]:
        found = desk.ask(ListManualQuestions(), EDITOR).items
        return [(each.words, each.times) for each in found]

    desk.ask(NoteManualQuestion(utility=OTHER_UTILITY, portal="contractor", words="graving"))
    ask("Hva koster  gebyret?", "hva koster gebyret", "ola@hage.example", "ring 900 00 077", "??")
    assert listed() == [("hva koster gebyret", 2)]
    desk.later(hours=1)
    ask("parkering", "nøkkel")
    assert sorted(listed()) == [("nøkkel", 1), ("parkering", 1)], "the oldest gives way"
    desk.ask(SettleManualQuestion(portal="contractor", words="nøkkel"), EDITOR)
    assert listed() == [("parkering", 1)]
    assert desk.trail("manual_question") == [("manual_question_settled", {"portal": "contractor"})]
    desk.later(days=179)
    ask("parkering")
    assert listed() == [("parkering", 2)]
    desk.later(days=181)
    ask("gebyr")
    assert listed() == [("gebyr", 1)], "what nobody has asked for half a year is forgotten"
    theirs = desk.ask(ListManualQuestions(), staff("editor", utility=OTHER_UTILITY)).items
    assert [each.words for each in theirs] == ["graving"]


def test_failed_search_limit_is_per_utility(desk: Desk, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(manual, "MAX_QUESTIONS", 2)
    for utility, words in ((UTILITY, "gebyr"), (OTHER_UTILITY, "graving"), (UTILITY, "nøkkel")):
        desk.later(minutes=1)
        desk.ask(NoteManualQuestion(utility=utility, portal="contractor", words=words))

    found = desk.ask(ListManualQuestions(), EDITOR).items
    assert [each.words for each in found] == ["nøkkel", "gebyr"]
