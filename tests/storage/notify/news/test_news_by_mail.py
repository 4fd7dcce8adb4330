"""News by e-mail: subscription, confirmation, single delivery and one-click unsubscribe."""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.notify.contract.operations.housekeeping import ExportMine
from services.notify.contract.operations.news import GetNews, PublishNews, WithdrawNews
from services.notify.contract.operations.news_readers import (
    AskForNews,
    ConfirmNews,
    CountNewsReaders,
    EndNews,
)
from services.notify.contract.types.news import NewsReaders
from services.notify.news import mail as news_mail
from services.notify.news import sweeps as news_sweeps
from tests.storage.notify.case_events import FIRM_EMAIL, approved, registered
from tests.storage.notify.desk import NORAS_EMAIL, OTHER_UTILITY, SYSTEM, UTILITY, Desk, staff
from tests.storage.notify.news.test_news import EDITOR, post
from tests.storage.notify.seminars.builders import firm

OLA = "Ola@hage.example"
ASK = AskForNews(utility=UTILITY, email=OLA, language="nn")


def write_to_readers() -> int:
    """Queue the next batch of news mails and return its size."""
    with begin(SYSTEM) as work:
        return news_sweeps.mail_news(work)


def mailed(desk: Desk) -> list[tuple[str, str]]:
    """Return recipient and subject of the mails sent since the last call."""
    write_to_readers()
    desk.deliver()
    sent = [(to, mail.subject) for to, mail in desk.post.mails]
    desk.post.mails.clear()
    return sent


def secret_of(desk: Desk) -> str:
    """Return the secret from the link in the only pending mail."""
    desk.deliver()
    [(_, mail)] = desk.post.mails
    desk.post.mails.clear()
    return mail.text.partition("/nyheter/bekreft/")[2].split()[0]


def publish(desk: Desk, slug: str, **how: object) -> None:
    """Write and publish an article.

    Keyword arguments, such as a later time, go to `PublishNews`.
    """
    desk.ask(post(slug, title={"nb": slug}), EDITOR)
    desk.ask(PublishNews(slug=slug, **how), EDITOR)


def test_news_is_sent_only_between_confirmation_and_unsubscribe(
    desk: Desk,
) -> None:
    for _ in range(2):  # a quick repeat sends no second link
        desk.ask(ASK)
    secret = secret_of(desk)
    publish(desk, "for-tidlig")
    assert desk.ask(CountNewsReaders(), EDITOR).subscribers == 0
    assert mailed(desk) == []
    desk.ask(ConfirmNews(secret=secret))
    publish(desk, "fra-i-fjor", published_at=clock.now() - timedelta(days=300))
    publish(desk, "nedetid")
    write_to_readers()
    desk.deliver()
    [(to, mail)] = desk.post.mails
    assert (to, mail.subject) == (OLA.lower(), "nedetid")
    assert mail.stop.endswith(f"/nyheter/avslutt/{secret}")
    assert mail.stop in mail.text
    desk.post.mails.clear()
    assert mailed(desk) == []
    for _ in range(2):
        desk.ask(EndNews(secret=secret))
    assert desk.ask(CountNewsReaders(), EDITOR).subscribers == 0
    publish(desk, "enda-en")
    assert mailed(desk) == []
    assert desk.refused(EndNews(secret="x" * 30)) == "NewsReaderNotFound"
    assert desk.trail("news_confirmed") == [("news_confirmed", {})]
    assert desk.trail("news_ended") == [("news_ended", {})]


def test_another_link_goes_to_the_same_address_after_ten_minutes(desk: Desk) -> None:
    for minutes, links in ((0, 1), (9, 0), (2, 1)):
        desk.later(minutes=minutes)
        desk.ask(ASK)
        assert len(mailed(desk)) == links


def test_scheduled_article_is_mailed_when_it_becomes_public(desk: Desk) -> None:
    desk.ask(ASK)
    desk.ask(ConfirmNews(secret=secret_of(desk)))
    publish(desk, "senere", published_at=clock.now() + timedelta(hours=1))
    assert mailed(desk) == []
    desk.later(hours=2)
    assert mailed(desk) == [(OLA.lower(), "senere")]


def test_firms_are_mailed_by_profession_and_counted_for_the_editor(desk: Desk) -> None:
    for event in (registered(), approved()):
        desk.hear(event)
    desk.deliver()
    desk.post.mails.clear()
    for profession, firms in (("rorlegger", 1), ("konsulent", 0)):
        counted = desk.ask(CountNewsReaders(professions=[profession]), EDITOR)
        assert counted == NewsReaders(subscribers=0, firms=firms, by_profession={"rorlegger": 1})
        publish(desk, profession, professions=[profession])
        assert mailed(desk) == [(FIRM_EMAIL, profession)] * firms
    assert desk.refused(CountNewsReaders(), staff("caseworker")) == "RoleMissing"
    elsewhere = staff("editor", utility=OTHER_UTILITY)
    assert desk.ask(CountNewsReaders(professions=["rorlegger"]), elsewhere).firms == 0


def test_article_can_be_mailed_after_publication_without_duplicates(desk: Desk) -> None:
    for event in (registered(), approved()):
        desk.hear(event)
    desk.deliver()
    desk.post.mails.clear()
    desk.ask(ASK)
    desk.ask(ConfirmNews(secret=secret_of(desk)))
    desk.post.mails.clear()
    publish(desk, "glemt")
    assert mailed(desk) == [(OLA.lower(), "glemt")]
    desk.later(days=3)
    for expected in ([(FIRM_EMAIL, "glemt")], []):
        desk.ask(PublishNews(slug="glemt", professions=["rorlegger"]), EDITOR)
        assert mailed(desk) == expected
    read = GetNews(utility=UTILITY, slug="glemt")
    assert desk.ask(read, EDITOR).mailed_to == 2
    assert desk.ask(read).mailed_to == 0, "nobody else's business"


def test_subscribers_are_mailed_in_batches_once_each(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(news_mail, "AT_ONCE", 2)
    readers = [f"{number}@hage.example" for number in range(5)]
    for email in readers:
        desk.ask(AskForNews(utility=UTILITY, email=email, language="nb"))
        desk.ask(ConfirmNews(secret=secret_of(desk)))
    publish(desk, "til-alle")
    assert [write_to_readers() for _ in range(4)] == [2, 2, 1, 0]
    assert mailed(desk) == [(email, "til-alle") for email in readers]
    publish(desk, "angret")
    write_to_readers()
    desk.ask(WithdrawNews(slug="angret"), EDITOR)
    assert len(mailed(desk)) == 2


def test_unconfirmed_address_is_purged(desk: Desk) -> None:
    desk.ask(ASK)
    secret = secret_of(desk)
    desk.later(days=6)
    with begin(SYSTEM) as work:
        assert news_sweeps.forget_unconfirmed_readers(work) == 0
    desk.later(days=2)
    with begin(SYSTEM) as work:
        assert news_sweeps.forget_unconfirmed_readers(work) == 1
    assert desk.refused(ConfirmNews(secret=secret)) == "NewsReaderNotFound"


def test_subscription_choices_are_per_utility(known: Desk) -> None:
    for email in (NORAS_EMAIL, FIRM_EMAIL):
        known.ask(AskForNews(utility=OTHER_UTILITY, email=email, language="nb"))
        secret = secret_of(known)
        known.ask(ConfirmNews(secret=secret))
    known.ask(EndNews(secret=secret))
    counted = known.ask(CountNewsReaders(professions=["rorlegger"]), EDITOR)
    assert (counted.subscribers, counted.firms) == (0, 1)
    publish(known, "nedetid", professions=["rorlegger"])
    assert mailed(known) == [(FIRM_EMAIL, "nedetid")]
    for utility, is_kept in ((UTILITY, False), (OTHER_UTILITY, True)):
        own = known.ask(ExportMine(), firm(user_id="nora", utility=utility)).items
        assert any("confirmed_at" in entry.details for entry in own) == is_kept
    assert known.ask(ExportMine(), firm(user_id="odd", utility=OTHER_UTILITY)).items == []


def test_firm_gets_no_mail_for_other_professions_or_after_unsubscribing(
    known: Desk,
) -> None:
    publish(known, "for-rorleggere", professions=["rorlegger"])
    write_to_readers()
    known.deliver()
    [(_, mail)] = known.post.mails
    known.post.mails.clear()
    plumbers = CountNewsReaders(professions=["rorlegger"])
    assert known.ask(plumbers, EDITOR).firms == 1

    publish(known, "for-konsulenter", professions=["konsulent"])
    assert mailed(known) == []
    known.ask(EndNews(secret=mail.stop.rpartition("/")[2]))
    assert known.ask(plumbers, EDITOR).firms == 0


def test_nothing_is_stored_for_a_firm_outside_the_articles_audience(known: Desk) -> None:
    known.know_nora(revision=2, email=FIRM_EMAIL)

    for profession, is_kept in (("konsulent", False), ("rorlegger", True)):
        publish(known, profession, professions=[profession])
        own = known.ask(ExportMine(), firm(user_id="nora")).items
        assert any("confirmed_at" in entry.details for entry in own) == is_kept


def test_confirmed_subscriber_stays_subscribed_and_gets_no_duplicate(desk: Desk) -> None:
    desk.ask(ASK)
    desk.ask(ConfirmNews(secret=secret_of(desk)))
    publish(desk, "nedetid")
    assert mailed(desk) == [(OLA.lower(), "nedetid")]
    desk.ask(AskForNews(utility=UTILITY, email="kari@hage.example", language="nb"))
    desk.ask(ConfirmNews(secret=secret_of(desk)))
    desk.later(days=8)

    with begin(SYSTEM) as work:
        assert news_sweeps.forget_unconfirmed_readers(work) == 0
    desk.ask(PublishNews(slug="nedetid"), EDITOR)
    assert mailed(desk) == [], "to whoever came later it is no news"
