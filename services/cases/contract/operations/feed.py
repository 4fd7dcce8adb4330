"""The request that reads the change feed."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.readers import CASE_READERS, FIRM_READERS
from services.cases.contract.types.feed import ChangePage
from services.chassis.messages import Query, firm, staff


class ReadFeed(Query[ChangePage]):
    """Read the changes after a cursor, or from the oldest retained one.

    Raises FeedCursorExpired.
    """

    access = firm(*FIRM_READERS, scope="cases:read") | staff(*CASE_READERS, scope="cases:read")

    cursor: Annotated[str, Field(max_length=200)] = ""
    limit: Annotated[int, Field(ge=1, le=500)] = 100
