"""Validation of the gateway's settings."""

from __future__ import annotations

import pytest
from pydantic import ValidationError

from gateway.edge.headers import policy
from gateway.settings import GatewaySettings, TileService


def test_in_production_the_proxy_must_be_named() -> None:
    with pytest.raises(ValidationError, match="TRUSTED_PROXIES"):
        GatewaySettings(environment="production")
    assert GatewaySettings(environment="production", trusted_proxies="10.0.0.1, 10.1.0.0/16,::1")


@pytest.mark.parametrize("proxies", ["*", "proxy.example", "10.0.0.1/8", "10.0.0.1;10.0.0.2"])
def test_a_proxy_is_an_address_or_a_network(proxies: str) -> None:
    with pytest.raises(ValidationError):
        GatewaySettings(environment="sandbox", trusted_proxies=proxies)


def test_csp_allows_external_images_only_from_the_tile_service() -> None:
    url = "https://tiles.example:8443/topo/{z}/{y}/{x}.png"
    tiles = TileService(url=url, credit="Kartverket")
    assert tiles.origin == "https://tiles.example:8443"
    assert "; img-src 'self' data: https://tiles.example:8443; " in policy(tiles.origin)
    assert "; img-src 'self' data:; " in policy(TileService().origin)


@pytest.mark.parametrize(
    "url",
    [
        "https://tiles.example/{z}/{x}.png",
        "https://tiles.example; script-src */{z}/{x}/{y}.png",
        "//tiles.example/{z}/{x}/{y}.png",
        "data:{z}{x}{y}",
    ],
)
def test_tile_url_requires_the_tile_placeholders(url: str) -> None:
    with pytest.raises(ValidationError):
        TileService(url=url)


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("peer_urls", "gateway-0:8001"),
        ("peer_urls", "http://gateway-0:0"),
        ("peer_secret", "s" * 15),
        ("peer_port", 8000),
    ],
)
def test_replication_needs_urls_a_long_secret_and_its_own_port(name, value):
    valid = {"environment": "sandbox", "port": 8000, "peer_port": 8001, "peer_secret": "s" * 16}
    GatewaySettings(**valid)
    with pytest.raises(ValidationError, match=name.upper()):
        GatewaySettings(**valid | {name: value})
