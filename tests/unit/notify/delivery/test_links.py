"""Links in messages point to the sending utility's portals."""

from __future__ import annotations

from services.notify.delivery import links

OWN = ("https://e.vestvik.example", "https://o.vestvik.example")


def test_each_portal_has_its_own_address() -> None:
    values = {
        "link": links.contractor("/saker/1"),
        "queue": links.operator("/saker/1"),
        "firm": "M",
    }
    assert links.at_utility(values, OWN) == {
        "link": "https://e.vestvik.example/saker/1",
        "queue": "https://o.vestvik.example/saker/1",
        "firm": "M",
    }


def test_utility_without_own_urls_uses_the_installations() -> None:
    values = {"link": links.contractor("/saker")}
    assert links.at_utility(values, ("", "")) == values


def test_url_that_only_shares_a_prefix_is_not_rewritten() -> None:
    values = {"note": links.contractor("").rstrip("/") + ".evil.example/x"}
    assert links.at_utility(values, OWN) == values
