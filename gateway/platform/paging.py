"""Reading a whole list whose rows can change places meanwhile."""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable, Sequence
from typing import Any, cast

from gateway.platform.session import Caller
from services.chassis.messages import MovingList, Request


async def read_whole[Item](
    caller: Caller, request: MovingList, id_of: Callable[[Item], str]
) -> AsyncIterator[Sequence[Item]]:
    """Return the items of each page, with every item of the list exactly once.

    The first page is fetched now, so that a download fails before it has begun. Each later page is
    fetched when the previous one has been used.
    """

    async def fetch(cursor: str) -> Any:
        wanted = request.model_copy(update={"cursor": cursor}).completely()
        return await caller.call(cast("Request[Any]", wanted))

    async def pages(page: Any) -> AsyncIterator[Sequence[Item]]:
        seen: set[str] = set()
        while True:
            yield [each for each in page.items if id_of(each) not in seen]
            if page.next is None:
                return
            seen.update(map(id_of, page.items))
            page = await fetch(page.next)

    return pages(await fetch(request.cursor))
