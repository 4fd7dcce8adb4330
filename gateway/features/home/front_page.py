"""Cached front page data: active public notices, latest news, seminars and case types.

All visitors share the cache, so a traffic spike adds no load on the services. The last known data
is shown when a service is unavailable.
"""

from __future__ import annotations

import asyncio
from dataclasses import dataclass
from datetime import timedelta

from gateway.platform.last_known import LastKnown
from gateway.platform.rpc import Services
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.cases.contract.types.catalogue import CaseTypeSummary, Catalogue
from services.chassis import clock
from services.chassis.messages import Envelope, utility_shown
from services.notify.contract.events.news import NewsPublished, NewsWithdrawn
from services.notify.contract.events.public_notices import PublicNoticePublished
from services.notify.contract.events.seminars import SeminarCalledOff, SeminarPublished
from services.notify.contract.operations.news import ListNews
from services.notify.contract.operations.public_notices import ListPublicNotices
from services.notify.contract.operations.seminars import ListSeminars
from services.notify.contract.types.news import NewsList, NewsRow
from services.notify.contract.types.public_notices import PublicNotices, PublicNoticeView
from services.notify.contract.types.seminars import SeminarList, SeminarRow

CACHE_SECONDS = 2.0
NOTICES_PER_CALL = 100
OTHER_NOTICES_SHOWN = 20
"""Plans, soonest first, and then endings. What is in force has no limit."""
NEWS_SHOWN = 3
NEWS_AGE = timedelta(days=365)
"""Older articles are only in the news list, since the front page calls its selection the latest."""
SEMINARS_SHOWN = 2


@dataclass(frozen=True)
class FrontPage:
    """The content of one utility's front page."""

    notices: list[PublicNoticeView]
    news: list[NewsRow]
    seminars: list[SeminarRow]
    types: list[CaseTypeSummary]


async def _list_in_effect(services: Services, utility: str) -> PublicNotices:
    """Read every page, since an advisory may be older than any number of other notices."""
    request = ListPublicNotices(utility=utility, which="holding", limit=NOTICES_PER_CALL)
    page = await services.call(request)
    items = [*page.items]
    while page.next:
        page = await services.call(request.model_copy(update={"cursor": page.next}))
        items += page.items
    return PublicNotices(items=items)


def _has_begun(notice: PublicNoticeView) -> bool:
    return notice.starts_at is not None and notice.starts_at <= clock.now()


class _CachedQueries:
    """The cached service queries behind one utility's front page."""

    def __init__(self, services: Services, utility: str) -> None:
        self.notices = LastKnown(
            lambda: _list_in_effect(services, utility),
            CACHE_SECONDS,
            PublicNotices(items=[]),
        )
        self.news = LastKnown(
            lambda: services.call(ListNews(utility=utility, limit=NEWS_SHOWN)),
            CACHE_SECONDS,
            NewsList(items=[]),
        )
        self.seminars = LastKnown(
            lambda: services.call(ListSeminars(utility=utility, limit=SEMINARS_SHOWN)),
            CACHE_SECONDS,
            SeminarList(items=[]),
        )
        self.types = LastKnown(
            lambda: services.call(ListCaseTypes(utility=utility)),
            CACHE_SECONDS,
            Catalogue(items=[], opens_at=None),
        )


class FrontPageCache:
    """A per-process cache of each utility's front page."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._asked: dict[str, _CachedQueries] = {}

    def on_event(self, envelope: Envelope) -> None:
        """Expire the cached notices, news or seminars when one is published or withdrawn."""
        requested = self._asked.get(envelope.utility)
        if requested is None:
            return
        if envelope.type == PublicNoticePublished.type_name():
            requested.notices.expire()
        elif envelope.type in {NewsPublished.type_name(), NewsWithdrawn.type_name()}:
            requested.news.expire()
        elif envelope.type in {SeminarPublished.type_name(), SeminarCalledOff.type_name()}:
            requested.seminars.expire()

    def _queries(self, utility: str) -> _CachedQueries:
        utility = utility_shown(utility)
        if utility not in self._asked:
            self._asked[utility] = _CachedQueries(self._services, utility)
        return self._asked[utility]

    async def disruptions(self, utility: str) -> list[PublicNoticeView]:
        """Return the notices about what is going on now, without plans and endings."""
        return list(filter(_has_begun, (await self._queries(utility).notices.get()).items))

    async def get(self, utility: str) -> FrontPage:
        """Return a utility's front page, with stale or empty sections if a service is down."""
        requested = self._queries(utility)
        notices, news, seminars, types = await asyncio.gather(
            requested.notices.get(),
            requested.news.get(),
            requested.seminars.get(),
            requested.types.get(),
        )
        since = clock.now() - NEWS_AGE
        recent = [each for each in news.items if each.published_at and each.published_at > since]
        ongoing = [each for each in notices.items if _has_begun(each)]
        others = [each for each in notices.items if not _has_begun(each)]
        plans_first = sorted(others, key=lambda x: (x.starts_at is None, x.starts_at or since))
        shown = [*ongoing, *plans_first[:OTHER_NOTICES_SHOWN]]
        return FrontPage(shown, recent, seminars.items, types.items)
