"""The exchange of static assets between gateways of different releases.

During a rolling upgrade, a page from one release may request its assets from a gateway of the
other. They travel over the broker, where only gateways may broadcast: the object store is also
writable by the processes that parse uploads.
"""

from __future__ import annotations

from collections.abc import Callable

from pydantic import BaseModel

from gateway.platform.broadcast import Broadcast, Peers
from gateway.ui.assets import Asset, Assets


class AssetNames(BaseModel):
    """The hashed names of a gateway's own assets."""

    names: set[str]
    is_reply: bool


class AssetContent(BaseModel, ser_json_bytes="base64", val_json_bytes="base64"):
    """An asset that another gateway lacks."""

    name: str
    body: bytes
    media_type: str


class SharedAssets:
    """Announces this gateway's assets when it connects, and sends those that others lack."""

    def __init__(self, assets: Callable[[], Assets], peers: Peers) -> None:
        self._assets = assets
        self._names = Broadcast(peers, AssetNames, self._compare)
        self._contents = Broadcast(peers, AssetContent, self._add)
        peers.on_connect(lambda: self._announce(is_reply=False))

    def _announce(self, *, is_reply: bool) -> None:
        self._names.send(AssetNames(names=set(self._assets().own), is_reply=is_reply))

    def _compare(self, theirs: AssetNames) -> None:
        assets = self._assets()
        for name, own in assets.own.items():
            if name not in theirs.names:
                self._contents.send(
                    AssetContent(name=name, body=own.body, media_type=own.media_type)
                )
        if not theirs.is_reply and not all(map(assets.find, theirs.names)):
            self._announce(is_reply=True)

    def _add(self, content: AssetContent) -> None:
        self._assets().add_foreign(Asset(content.name, content.body, content.media_type))
