"""The parts of `s3://ACCESS:SECRET@host:port/bucket?region=...&style=...&secure=0`."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from urllib.parse import parse_qsl, unquote, urlsplit

DEFAULT_REGION = "us-east-1"
"""S3's default region, which most servers without regions accept."""
AWS = ".amazonaws.com"
_AWS_REGION = re.compile(r"[a-z]{2}-(?:gov-)?[a-z]+-\d")


@dataclass(frozen=True)
class S3Address:
    """A parsed S3 address; `named_region` and `style` are empty unless its query sets them."""

    host: str
    bucket: str
    access: str = field(repr=False)
    secret: str = field(repr=False)
    secure: bool
    named_region: str
    style: str

    @classmethod
    def parse(cls, address: str) -> S3Address:
        """Parse an `s3://` address. Raises ValueError, which never includes the address."""
        parts = urlsplit(address)
        bucket, options = parts.path.strip("/"), dict(parse_qsl(parts.query))
        if parts.scheme != "s3" or not (parts.hostname and parts.username and parts.password):
            raise ValueError("an object store is folder:/path or s3://ACCESS:SECRET@host/bucket")
        if not bucket or "/" in bucket:
            raise ValueError("an object store must name exactly one bucket")
        if options.get("style", "path") not in ("path", "virtual"):
            raise ValueError("an object store's style is path or virtual")
        return cls(
            host=parts.netloc.rpartition("@")[2],
            bucket=bucket,
            access=unquote(parts.username),
            secret=unquote(parts.password),
            secure=options.get("secure") != "0",
            named_region=options.get("region", ""),
            style=options.get("style", ""),
        )

    @property
    def is_aws(self) -> bool:
        return self.host.partition(":")[0].lower().endswith(AWS)

    @property
    def chosen_region(self) -> str:
        """The region in the query or in an AWS host name; empty if neither has one."""
        labels = self.host.lower().split(".") if self.is_aws else []
        return self.named_region or next(filter(_AWS_REGION.fullmatch, labels), "")

    @property
    def region(self) -> str:
        """The region that requests are signed for."""
        return self.chosen_region or DEFAULT_REGION
