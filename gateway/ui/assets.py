"""Static assets (styles, scripts, fonts), served under content-hashed names for caching."""

from __future__ import annotations

import gzip
import hashlib
import mimetypes
import re
from dataclasses import dataclass
from functools import cached_property, lru_cache

from fastapi import APIRouter, Request, Response

from gateway.ui.bundle import Sources, sources

PREFIX = "/static/"
CACHE_FOREVER = "public, max-age=31536000, immutable"
MAX_FOREIGN = 500
"""Number of other releases' assets that are retained."""
_HASH_DIGITS = 10
_REFERENCE = re.compile(rb"asset:([a-z0-9-]+\.[a-z0-9]+)|(?<=[\"'])\./([\w-]+\.js)(?=[\"'])")
_COMPRESSED = ("text/", "application/javascript", "image/svg")


@dataclass(frozen=True)
class Asset:
    """A static file with its hashed name and media type."""

    name: str
    body: bytes
    media_type: str

    @cached_property
    def gzipped(self) -> bytes | None:
        """The gzipped body, computed once; None for media types that do not compress."""
        return gzip.compress(self.body, 9) if self.media_type.startswith(_COMPRESSED) else None


class Assets:
    """An index of the static assets, by source name and by hashed name."""

    def __init__(self, files: Sources) -> None:
        self._files = files
        self._by_name: dict[str, Asset] = {}
        for name in files:
            self._add(name)
        self.own = {asset.name: asset for asset in self._by_name.values()}
        """This release's assets, by hashed name."""
        self._foreign: dict[str, Asset] = {}
        names = "\n".join(sorted(self.own))
        self.build = hashlib.sha256(names.encode()).hexdigest()[:_HASH_DIGITS]
        """A hash that changes whenever any asset changes."""

    def url(self, name: str) -> str:
        """Return an asset's hashed URL. Raises KeyError for an unknown name."""
        return PREFIX + self._by_name[name].name

    def find(self, hashed_name: str) -> Asset | None:
        """Return the asset with the given hashed name, or None."""
        return self.own.get(hashed_name) or self._foreign.get(hashed_name)

    def add_foreign(self, asset: Asset) -> None:
        """Also serve an asset of another release, evicting the oldest beyond `MAX_FOREIGN`."""
        if self.find(asset.name) is None:
            self._foreign[asset.name] = asset
        if len(self._foreign) > MAX_FOREIGN:
            del self._foreign[next(iter(self._foreign))]

    def _add(self, name: str) -> Asset:
        """Index an asset.

        References are resolved first, so its hash also covers its dependencies.
        """
        if name not in self._by_name:
            body = _REFERENCE.sub(self._resolve, self._files[name])
            digest = hashlib.sha256(body).hexdigest()[:_HASH_DIGITS]
            stem, _, extension = name.rpartition(".")
            media_type = mimetypes.types_map.get(f".{extension}", "application/octet-stream")
            if extension == "js":
                media_type = "application/javascript"
            self._by_name[name] = Asset(f"{stem}.{digest}.{extension}", body, media_type)
        return self._by_name[name]

    def _resolve(self, match: re.Match[bytes]) -> bytes:
        name = (match[1] or match[2]).decode()
        return (PREFIX + self._add(name).name).encode()


@lru_cache(maxsize=1)
def assets() -> Assets:
    """Return the asset index, built once per process."""
    return Assets(sources())


def build_id() -> str:
    """Return the hash of all assets, which an open page uses to detect a new deployment."""
    return assets().build


router = APIRouter()


@router.get(PREFIX + "{name}", include_in_schema=False)
async def static_file(name: str, request: Request) -> Response:
    """Serve a static asset with immutable caching, gzipped if the client accepts it."""
    asset = assets().find(name)
    if asset is None:
        return Response(status_code=404)
    headers = {"Cache-Control": CACHE_FOREVER, "Vary": "Accept-Encoding"}
    if name.startswith("offline."):
        headers["Service-Worker-Allowed"] = "/"
    body = asset.body
    if asset.gzipped is not None and "gzip" in request.headers.get("accept-encoding", ""):
        body, headers["Content-Encoding"] = asset.gzipped, "gzip"
    return Response(body, media_type=asset.media_type, headers=headers)
