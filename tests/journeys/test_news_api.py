"""News by email, from subscription to one-click unsubscribe."""

from __future__ import annotations

from collections.abc import Callable
from urllib.parse import urlsplit

import httpx

from tests.journeys.conftest import NewClient
from tests.journeys.phones import Phones
from tests.journeys.visitor import Visitor
from tests.support import seeded


def publish(editor: Visitor, title: str) -> str:
    """Publish a news article in bokmål and return its slug."""
    words = {"nb": title}
    slug = str(
        editor.post("/operator/news", {"title": words, "lead": words, "body": words})["slug"]
    )
    editor.post(f"/operator/news/{slug}/publish")
    return slug


def test_reader_subscribes_gets_mail_and_unsubscribes_with_one_click(
    new_client: NewClient, staff: Callable[[str], Visitor], phones: Phones
) -> None:
    address = f"leser-{seeded.word(10)}@hage.example"
    outsider, editor = new_client(), staff("editor")
    outsider.request_json("POST", "/news-subscriptions", json={"email": address})
    secret = phones.link_to(address, set()).rpartition("/")[2]
    publish(editor, "Bare for abonnenter")
    outsider.request_json("POST", f"/news-subscriptions/{secret}/confirm", json={})
    slug = publish(editor, f"Fagdag {address}")
    mail = phones.next_to(address, set(), holding=f"/nyheter/{slug}")
    assert len(phones.messages(address)) == 2
    stop = urlsplit(str(mail["stop"]))
    pressed = httpx.post(  # like a mail client: no cookies or CSRF token
        f"http://127.0.0.1:{outsider.testbed.port}{stop.path}",
        headers={"Host": stop.netloc},
        data={"List-Unsubscribe": "One-Click"},
    )
    assert pressed.status_code == 200
    last = publish(editor, "Etter at det er slutt")
    assert last in outsider.request("GET", "/news.rss").text
    assert len(phones.messages(address)) == 2
