"""The API route of the change feed."""

from __future__ import annotations

from gateway.platform.api.router import SESSION, resource
from services.cases.contract.operations.feed import ReadFeed

router = resource("feed", *SESSION, 409)

router.forward("GET", "/feed", ReadFeed)
