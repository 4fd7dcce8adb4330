"""News articles: drafting, publishing, correcting and withdrawing."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from services.chassis import clock
from services.chassis.messages import Actor, InvalidRequest
from services.notify.contract.operations.news import (
    GetNews,
    ListNews,
    PublishNews,
    WithdrawNews,
    WriteNews,
)
from tests.storage.notify.desk import OTHER_UTILITY, UTILITY, Desk, staff

EDITOR = staff("editor")
PUBLIC = ListNews(utility=UTILITY)


def post(slug: str = "uke-9-og-10", **own: Any) -> WriteNews:
    """Build a request that writes an article in bokmål."""
    facts = {"title": {"nb": "Nedetid"}, "lead": {"nb": "Kort."}, "body": {"nb": "Se {{freeze}}"}}
    return WriteNews(slug=slug, **{**facts, **own})


def slugs(desk: Desk, request: ListNews = PUBLIC, actor: Actor | None = None) -> list[str]:
    """Return the slugs of the listed articles."""
    return [row.slug for row in desk.ask(request, actor).items]


def test_a_draft_is_seen_by_its_editor_alone(desk: Desk) -> None:
    desk.ask(post(), EDITOR)
    reading = GetNews(utility=UTILITY, slug="uke-9-og-10")
    drafts = ListNews(utility=UTILITY, drafts=True)
    assert desk.ask(reading, EDITOR).body == {"nb": "Se {{freeze}}"}
    assert slugs(desk, drafts, EDITOR) == ["uke-9-og-10"]
    for other in (Actor(), staff("caseworker"), staff("editor", utility=OTHER_UTILITY)):
        assert desk.refused(reading, other) == "NewsNotFound"
        assert slugs(desk, drafts, other) == []


def test_published_article_is_public(desk: Desk) -> None:
    desk.ask(post(), EDITOR)
    desk.ask(PublishNews(slug="uke-9-og-10"), EDITOR)
    assert slugs(desk) == ["uke-9-og-10"]
    assert desk.ask(GetNews(utility=UTILITY, slug="uke-9-og-10")).author == "Vera Vakt"
    assert [told["slug"] for told in desk.emitted("news_published")] == ["uke-9-og-10"]
    assert slugs(desk, ListNews(utility=OTHER_UTILITY)) == []


def test_scheduled_article_becomes_public_automatically(desk: Desk) -> None:
    desk.ask(post(), EDITOR)
    later = clock.now() + timedelta(hours=1)
    desk.ask(PublishNews(slug="uke-9-og-10", published_at=later), EDITOR)
    assert desk.refused(GetNews(utility=UTILITY, slug="uke-9-og-10")) == "NewsNotFound"
    assert slugs(desk) == []
    desk.later(hours=2)
    assert slugs(desk) == ["uke-9-og-10"]


def test_edited_article_stays_public(desk: Desk) -> None:
    desk.ask(post(), EDITOR)
    desk.ask(PublishNews(slug="uke-9-og-10"), EDITOR)
    desk.ask(post(title={"nb": "Nedetid i uke 9"}, new=False), EDITOR)
    seen = desk.ask(GetNews(utility=UTILITY, slug="uke-9-og-10"))
    assert seen.title == {"nb": "Nedetid i uke 9"}


def test_editing_a_backdated_article_sets_its_update_time(desk: Desk) -> None:
    last_year = clock.now() - timedelta(days=365)
    desk.ask(post(), EDITOR)
    published = desk.ask(PublishNews(slug="uke-9-og-10", published_at=last_year), EDITOR)
    assert published.updated_at == last_year
    assert desk.ask(post(new=False), EDITOR).updated_at > last_year


def test_the_list_is_paged_newest_first(desk: Desk) -> None:
    for number in range(5):
        desk.ask(post(f"post-{number}"), EDITOR)
        at = clock.now() - timedelta(days=number // 2)
        desk.ask(PublishNews(slug=f"post-{number}", published_at=at), EDITOR)
    desk.ask(post("post-0"), staff("editor", utility=OTHER_UTILITY))
    seen: list[str] = []
    cursor: str | None = ""
    while cursor is not None:
        page = desk.ask(ListNews(utility=UTILITY, limit=2, cursor=cursor))
        seen += [row.slug for row in page.items]
        cursor = page.next
    assert seen == ["post-1", "post-0", "post-3", "post-2", "post-4"]


@pytest.mark.parametrize("field", ["title", "lead", "body"])
def test_bokmal_text_is_required(desk: Desk, field: str) -> None:
    assert desk.refused(post(**{field: {"en": "Only English"}}), EDITOR) == "TextMissing"
    assert desk.refused(post(**{field: {"nb": "  "}}), EDITOR) == "TextMissing"


def test_only_own_pictures_on_separate_lines_are_accepted(desk: Desk) -> None:
    body = {
        "nb": "Se kartet:\n\n![kartet](bilde:0190)\n\nTakk.",
        "nn": "![kartet](https://vann.example/kart.png)",
        "en": "See ![the map](bilde:0190) here",
    }
    with pytest.raises(InvalidRequest) as said:
        desk.ask(post(body=body), EDITOR)
    assert [(error.field, error.code) for error in said.value.errors] == [
        ("body.nn", "picture_not_shown"),
        ("body.en", "picture_not_shown"),
    ]
    assert desk.refused(post(body={"nb": "> ![kartet](bilde:0190)"}), EDITOR) == "InvalidRequest"
    linked = {"nb": "Se [kartet](https://vann.example/kart.png), og skriv `![slik](ikke)`"}
    assert desk.ask(post(body=linked), EDITOR).body == linked


def test_slug_is_derived_from_the_title(desk: Desk) -> None:
    for slug in ("fagdag-8-mars-a-laere-mer", "fagdag-8-mars-a-laere-mer-2"):
        written = desk.ask(post("", title={"nb": "📢 Fagdag 8. mars: Å lære mer! 📢"}), EDITOR)
        assert written.slug == slug
    assert desk.ask(post("", title={"nb": "📢"}), EDITOR).slug == "nyhet"


def test_correction_is_shown_only_on_a_published_article(desk: Desk) -> None:
    wrong = {"nb": "Klokka 9, ikke 10."}
    desk.ask(post(), EDITOR)
    assert desk.ask(post(new=False, correction=wrong), EDITOR).corrections == []
    desk.ask(PublishNews(slug="uke-9-og-10"), EDITOR)
    desk.ask(post(new=False, correction=wrong), EDITOR)
    desk.ask(post(new=False), EDITOR)
    read = desk.ask(GetNews(utility=UTILITY, slug="uke-9-og-10"))
    assert [each.words for each in read.corrections] == [wrong]


def test_slug_is_unique_per_utility(desk: Desk) -> None:
    desk.ask(post(), EDITOR)
    assert desk.refused(post(), EDITOR) == "SlugTaken"
    desk.ask(post(), staff("editor", utility=OTHER_UTILITY))


def test_unknown_article_cannot_be_changed_or_published(desk: Desk) -> None:
    assert desk.refused(post(new=False), EDITOR) == "NewsNotFound"
    assert desk.refused(PublishNews(slug="borte"), EDITOR) == "NewsNotFound"
    assert desk.refused(GetNews(utility=UTILITY, slug="borte")) == "NewsNotFound"


def test_only_an_editor_writes(desk: Desk) -> None:
    assert desk.refused(post(), staff("caseworker")) == "RoleMissing"
    assert desk.refused(PublishNews(slug="uke-9-og-10"), staff("administrator")) == "RoleMissing"


def test_two_editors_do_not_overwrite_each_other(desk: Desk) -> None:
    seen = desk.ask(post(), EDITOR).version
    first = desk.ask(post(lead={"nb": "Først"}, new=False, seen=seen), EDITOR)
    late = post(lead={"nb": "Sist"}, new=False, seen=seen)
    assert desk.refused(late, EDITOR) == "Overtaken"
    assert desk.ask(GetNews(utility=UTILITY, slug=late.slug), EDITOR).lead == {"nb": "Først"}
    desk.ask(late.model_copy(update={"seen": first.version}), EDITOR)


def test_article_can_be_withdrawn_and_published_again(desk: Desk) -> None:
    desk.ask(post(), EDITOR)
    down = WithdrawNews(slug="uke-9-og-10")
    assert desk.ask(down, EDITOR).published_at is None
    assert desk.emitted("news_withdrawn") == [], "a draft was never up"
    desk.ask(PublishNews(slug="uke-9-og-10"), EDITOR)
    assert desk.refused(down, staff("administrator")) == "RoleMissing"
    assert desk.refused(WithdrawNews(slug="borte"), EDITOR) == "NewsNotFound"
    desk.ask(down, EDITOR)
    assert slugs(desk) == []
    assert desk.refused(GetNews(utility=UTILITY, slug="uke-9-og-10")) == "NewsNotFound"
    assert [told["slug"] for told in desk.emitted("news_withdrawn")] == ["uke-9-og-10"]
    desk.ask(PublishNews(slug="uke-9-og-10"), EDITOR)
    assert slugs(desk) == ["uke-9-og-10"]
