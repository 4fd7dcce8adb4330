"""Calendars and RSS feeds, read by the independent parsers `icalendar` and `feedparser`."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime, time, timedelta
from html import unescape
from zoneinfo import ZoneInfo

import feedparser
import icalendar
import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from gateway.features.calendar import feed as calendar_feed
from gateway.features.seminars.exports import calendar_of
from gateway.platform.formats.feed import Entry, as_feed
from gateway.platform.formats.icalendar import CalendarEvent, write
from services.chassis.norway.calendar import at_local_time
from services.chassis.text import clean_text
from services.notify.contract.types.on_call import Watch
from tests.unit.gateway.features.calendar.test_calendar_feed import SEMINAR

AT = datetime(2026, 3, 2, 8, 0, tzinfo=UTC)
HOME = "https://vann.example"
EVENT = CalendarEvent("u1", "Stenging", "", "", HOME, date(2026, 3, 2), "CONFIRMED", 1, AT)


def parse(written: bytes) -> list[icalendar.Component]:
    events = icalendar.Calendar.from_ical(written).walk("VEVENT")
    assert [event.errors for event in events] == [[]] * len(events)
    return events


@given(st.text('aæøåŋ€🚰 ,;:"\n\r\t\x00', max_size=200))
@example("Grøft\N{GREEK QUESTION MARK} kum")
def test_calendar_text_survives_escaping_and_folding(text: str) -> None:
    written = write("Rør", [replace(EVENT, summary=text)])
    assert parse(written)[0]["SUMMARY"] == clean_text(text)
    assert written.replace(b"\r\n ", b"").count(b"\\;") == clean_text(text).count(";")
    for line in written.split(b"\r\n"):
        assert len(line.decode().encode()) <= 75  # a fold inside a character would not decode


def test_a_cancelled_event_has_its_uid_and_a_higher_sequence() -> None:
    called_off = SEMINAR.model_copy(
        update={"state": "called_off", "revision": SEMINAR.revision + 1}
    )
    [before], [after] = (parse(calendar_of(each, HOME, "nb", 1)) for each in (SEMINAR, called_off))
    assert (after["UID"], after["STATUS"]) == (before["UID"], "CANCELLED")
    assert after["SEQUENCE"] > before["SEQUENCE"]


def test_seminars_of_two_utilities_have_different_uids() -> None:
    homes = (HOME, "https://nabo.example")
    assert len({parse(calendar_of(SEMINAR, home, "nb", 1))[0]["UID"] for home in homes}) == 2


def test_a_shortened_shift_is_not_the_same_revision_of_the_same_event() -> None:
    shifts = [
        Watch(line="first", starts_at=AT, ends_at=AT + timedelta(days=days), person=None)
        for days in (7, 3)
    ]
    events = parse(write("Vakt", [calendar_feed._shift(each, HOME, "nb") for each in shifts]))
    assert len({(event["UID"], event["SEQUENCE"]) for event in events}) == 2


def test_an_event_in_the_hour_that_summer_time_skips_does_not_end_before_it_starts() -> None:
    begins, ends = (at_local_time(date(2026, 3, 29), at) for at in (time(2, 30), time(3)))
    [event] = parse(write("Rør", [replace(EVENT, at=(begins, ends))]))
    assert event.end >= event.start


@pytest.mark.parametrize("day", [(3, 28), (3, 29), (10, 24), (10, 25)])
def test_the_time_zone_definition_agrees_with_the_iana_database(day: tuple[int, int]) -> None:
    [zone] = icalendar.Calendar.from_ical(write("Rør", [])).walk("VTIMEZONE")
    ours, theirs = (
        datetime(2026, *day, 12, tzinfo=each).utcoffset()
        for each in (zone.to_tz(lookup_tzid=False), ZoneInfo("Europe/Oslo"))
    )
    assert ours == theirs


def feed_of(description: str, published_at: datetime | None = AT) -> bytes:
    entry = Entry("Rør & kum", description, f"{HOME}/nyheter/ror?a=1&b=2", published_at)
    return bytes(as_feed("Nyheter", "Fra vannverket", HOME, "nb", [entry]).body)


def test_a_feed_is_rss_2() -> None:
    feed = feedparser.parse(feed_of("Čáhci 🚰"))
    [entry] = feed.entries
    assert (feed.bozo, feed.version) == (False, "rss20")
    assert (entry.title, entry.summary) == ("Rør & kum", "Čáhci 🚰")
    assert entry.id == entry.link == f"{HOME}/nyheter/ror?a=1&b=2"
    assert entry.published_parsed[:5] == (2026, 3, 2, 8, 0)


def test_a_description_stays_text_although_readers_render_it_as_html() -> None:
    text = "Rør <DN150 stenges> i dag &copy <b>nå</b>"
    [entry] = feedparser.parse(feed_of(f"{text}\nKok vannet.")).entries
    first, second = entry.summary.split("<br />")
    assert "<" not in first
    assert (unescape(first), second.strip()) == (text, "Kok vannet.")


def test_an_entry_without_a_date_has_no_empty_date() -> None:
    assert "published" not in feedparser.parse(feed_of("", None)).entries[0]
