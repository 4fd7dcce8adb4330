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
from tests.storage.notify.driver import OTHER_UTILITY, UTILITY, Driver, staff

EDITOR = staff("editor")
READ = ListManualChapters(utility=UTILITY)


def chapter(text: str, **own: Any) -> WriteManualChapter:
    """Build a request that writes the chapter on downtime."""
    facts = {"slug": "nedetid", "title": {"nb": "Nedetid"}, "text": {"nb": text}, "shipped": "a1"}
    return WriteManualChapter(**{**facts, **own})


def test_readers_have_the_newest_and_all_versions_are_kept(driver: Driver) -> None:
    driver.request(chapter("Første"), EDITOR)
    driver.request(chapter("Andre", seen="1"), EDITOR)
    assert driver.refused(chapter("Sen", seen="1"), EDITOR) == "Overtaken"
    [read] = driver.request(READ).items
    assert (read.text, read.version, read.written_by) == ({"nb": "Andre"}, 2, "Vera Vakt")
    assert driver.request(ListManualChapters(utility=OTHER_UTILITY)).items == []
    driver.request(DropManualChapter(slug="nedetid"), EDITOR)
    assert driver.request(READ).items == []
    assert driver.refused(DropManualChapter(slug="nedetid"), EDITOR) == "ManualChapterNotFound"
    driver.request(chapter("Tredje", seen="nothing"), EDITOR)
    kept = driver.request(ListManualVersions(slug="nedetid"), EDITOR).items
    assert [(each.text["nb"], each.dropped) for each in kept] == [
        ("Tredje", False),
        ("Andre", True),
        ("Andre", False),
        ("Første", False),
    ]
    assert [reported["number"] for reported in driver.emitted("manual_changed")] == [1, 2, 3, 4]


def test_chapter_needs_the_editor_role_bokmal_and_own_pictures(driver: Driver) -> None:
    for other in (Actor(), staff("caseworker")):
        assert driver.refused(chapter("Mitt"), other) == "RoleMissing"
        for request in (
            ListManualQuestions(),
            ListManualVersions(slug="nedetid"),
            DropManualChapter(slug="nedetid"),
            SettleManualQuestion(portal="contractor", words="nøkkel"),
        ):
            assert driver.refused(request, other) == "RoleMissing"
    assert driver.refused(chapter(" "), EDITOR) == "TextMissing"
    with pytest.raises(InvalidRequest) as output:
        driver.request(chapter("![kart](https://vann.example/kart.png)"), EDITOR)
    assert [error.field for error in output.value.errors] == ["text.nb"]
    driver.request(chapter("Her: se bildet"), EDITOR)
    words = Caption(nb="Kart")
    picture = PutPicture(
        shown_on="manual:nedetid", document_id="d1", alt=words, caption=words, credit="Ola"
    )
    driver.request(picture, EDITOR)
    assert driver.emitted("public_files_changed")[-1]["public_since"] is not None
    assert [file.document_id for file in driver.request(READ, EDITOR).items[0].files] == ["d1"]
    assert driver.request(READ).items[0].files == [], "it is not inspected yet"
    assert (
        driver.refused(picture, staff("editor", utility=OTHER_UTILITY)) == "ManualChapterNotFound"
    )
    driver.request(DropManualChapter(slug="nedetid"), EDITOR)
    assert driver.refused(picture, EDITOR) == "ManualChapterNotFound"


def test_failed_searches_are_counted_anonymously(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(manual, "MAX_QUESTIONS", 2)

    def ask(*questions: str) -> None:
        for words in questions:
            requested = NoteManualQuestion(utility=UTILITY, portal="contractor", words=words)
            driver.request(requested)

    def listed() -> list[tuple[str, int]]:
        found = driver.request(ListManualQuestions(), EDITOR).items
        return [(each.words, each.times) for each in found]

    driver.request(NoteManualQuestion(utility=OTHER_UTILITY, portal="contractor", words="graving"))
    ask("Hva koster  gebyret?", "hva koster gebyret", "ola@hage.example", "ring 900 00 077", "??")
    assert listed() == [("hva koster gebyret", 2)]
    driver.later(hours=1)
    ask("parkering", "nøkkel")
    assert sorted(listed()) == [("nøkkel", 1), ("parkering", 1)], "the oldest gives way"
    driver.request(SettleManualQuestion(portal="contractor", words="nøkkel"), EDITOR)
    assert listed() == [("parkering", 1)]
    assert driver.audit_log("manual_question") == [
        ("manual_question_settled", {"portal": "contractor"})
    ]
    driver.later(days=179)
    ask("parkering")
    assert listed() == [("parkering", 2)]
    driver.later(days=181)
    ask("gebyr")
    assert listed() == [("gebyr", 1)], "what nobody has asked for half a year is forgotten"
    theirs = driver.request(ListManualQuestions(), staff("editor", utility=OTHER_UTILITY)).items
    assert [each.words for each in theirs] == ["graving"]


def test_failed_search_limit_is_per_utility(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(manual, "MAX_QUESTIONS", 2)
    for utility, words in ((UTILITY, "gebyr"), (OTHER_UTILITY, "graving"), (UTILITY, "nøkkel")):
        driver.later(minutes=1)
        driver.request(NoteManualQuestion(utility=utility, portal="contractor", words=words))

    found = driver.request(ListManualQuestions(), EDITOR).items
    assert [each.words for each in found] == ["nøkkel", "gebyr"]
