"""An article's pictures and attachments: descriptions, inspection and public visibility."""

from __future__ import annotations

from typing import Any

import pytest
from pydantic import ValidationError

from services.chassis.messages import Actor
from services.documents.contract.events import PublicFileInspected
from services.notify.contract.operations.news import GetNews, PublishNews, WithdrawNews
from services.notify.contract.operations.public_files import (
    GetPublicFile,
    PutAttachment,
    PutPicture,
    RemovePublicFile,
)
from tests.storage.notify.driver import OTHER_UTILITY, UTILITY, Driver, staff
from tests.storage.notify.news.test_news import EDITOR, post

SLUG = "uke-9-og-10"
PAGE = f"news:{SLUG}"
READ = GetNews(utility=UTILITY, slug=SLUG)
PICTURE: dict[str, Any] = {
    "shown_on": PAGE,
    "document_id": "photo",
    "alt": {"nb": "To rørleggere ved en grøft"},
    "caption": {"nb": "Fagdagen samlet mange", "en": "Many came"},
    "credit": "Ravn Redaktør",
}


def inspected(document_id: str, reason: str | None = None) -> PublicFileInspected:
    """Build the documents service's inspection event; a `reason` means the file was rejected."""
    facts = {"filename": f"{document_id}.jpg", "size": 1200, "reason": reason}
    return PublicFileInspected(document_id=document_id, **facts)


def shown(driver: Driver, actor: Actor | None = None) -> dict[str, str]:
    """Return the state of each of the article's files, as the actor sees them."""
    return {file.document_id: file.state for file in driver.request(READ, actor).files}


@pytest.mark.parametrize("left_out", ["alt", "caption", "credit"])
def test_a_picture_has_alternative_text_caption_and_credit(left_out: str) -> None:
    with pytest.raises(ValidationError):
        PutPicture(**{**PICTURE, left_out: "" if left_out == "credit" else {"en": "Only English"}})


def test_readers_see_inspected_files_and_the_public_date_is_published(driver: Driver) -> None:
    driver.request(post(), EDITOR)
    driver.consume(inspected("programme"))  # may arrive before the editor attaches the file
    driver.request(PutPicture(**PICTURE), EDITOR)
    attachment = PutAttachment(shown_on=PAGE, document_id="programme", caption={"nb": "Program"})
    driver.request(attachment, EDITOR)
    published_at = driver.request(PublishNews(slug=SLUG), EDITOR).published_at
    assert shown(driver) == {"programme": "accepted"}
    assert shown(driver, EDITOR) == {"photo": "waiting", "programme": "accepted"}
    driver.consume(inspected("photo"))
    assert shown(driver) == {"photo": "accepted", "programme": "accepted"}
    driver.consume(inspected("photo", "infected"))
    assert shown(driver, EDITOR)["photo"] == "rejected"
    assert shown(driver) == {"programme": "accepted"}
    driver.request(RemovePublicFile(document_id="photo"), EDITOR)
    driver.request(WithdrawNews(slug=SLUG), EDITOR)
    reported = driver.emitted("public_files_changed")
    assert [(each["document_ids"], each["removed"]) for each in reported[1:]] == [
        (["photo", "programme"], []),
        (["photo", "programme"], []),
        (["programme"], ["photo"]),
        (["programme"], []),
    ]
    assert [bool(each["public_since"]) for each in reported] == [False, False, True, True, False]
    assert published_at is not None


def test_file_description_is_updated_in_place(driver: Driver) -> None:
    for slug in (SLUG, "fagdag"):
        driver.request(post(slug), EDITOR)
    driver.request(PutPicture(**PICTURE), EDITOR)
    other = PutPicture(**{**PICTURE, "credit": "Vera Vakt"})
    assert driver.request(other, EDITOR).credit == "Vera Vakt"
    assert driver.request(GetPublicFile(document_id="photo"), EDITOR).credit == "Vera Vakt"
    elsewhere = PutPicture(**{**PICTURE, "shown_on": "news:fagdag"})
    assert driver.refused(elsewhere, EDITOR) == "PublicFileNotFound"
    assert driver.request(GetNews(utility=UTILITY, slug="fagdag"), EDITOR).files == []


def test_files_are_scoped_to_the_utility(driver: Driver) -> None:
    driver.request(post(), EDITOR)
    driver.request(PutPicture(**PICTURE), EDITOR)
    neighbour = staff("editor", utility=OTHER_UTILITY)
    assert driver.refused(PutPicture(**PICTURE), neighbour) == "NewsNotFound"
    for request in (GetPublicFile(document_id="photo"), RemovePublicFile(document_id="photo")):
        assert driver.refused(request, neighbour) == "PublicFileNotFound"
        assert driver.refused(request, staff("caseworker")) == "RoleMissing"
    assert driver.refused(PutPicture(**PICTURE), staff("caseworker")) == "RoleMissing"
    driver.request(post(), neighbour)
    assert driver.request(GetNews(utility=OTHER_UTILITY, slug=SLUG), neighbour).files == []
