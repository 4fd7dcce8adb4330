"""Moves each counter past the numbers that were issued since the backup, or may have been."""

from __future__ import annotations

from sqlalchemy import delete, func, select

from services.cases.feed import store as feeds
from services.cases.meters import store as meters
from services.cases.meters.model import MeterSwapExport
from services.cases.model import CaseNumber, Feed, FeedItem, OrderSetup
from services.cases.store import order_rules
from services.chassis.db.restoring import Restoring

CASES_PER_DAY = ORDERS_PER_DAY = 1000
METER_FILES_PER_DAY, CHANGES_PER_DAY = 100, 100_000


def skip_case_numbers(restoring: Restoring) -> None:
    session, margin = restoring.work.session, restoring.margin(CASES_PER_DAY)
    newer = {(each.utility, each.year): each.last for each in restoring.newer(CaseNumber)}
    for utility in restoring.utilities:
        for year in restoring.years:
            stored = session.get(CaseNumber, (utility, year))
            before = stored.last if stored else 0
            last = max(before, newer.get((utility, year), 0)) + margin
            if last > before:
                session.merge(CaseNumber(utility=utility, year=year, last=last))
                _report(restoring, utility, f"VA-{year}", before, last)


def skip_order_numbers(restoring: Restoring) -> None:
    margin, year = restoring.margin(ORDERS_PER_DAY), restoring.years[-1]
    newer = {x.utility: x.last for x in restoring.newer(OrderSetup) if x.year == year}
    for utility in restoring.utilities:
        setup = order_rules.lock(restoring.work.session, utility)
        before = setup.last if setup.year == year else 0
        last = max(before, newer.get(utility, 0)) + margin
        if last > before:
            setup.year, setup.last = year, last
            _report(restoring, utility, f"B-{year}", before, last)


def _report(restoring: Restoring, utility: str, prefix: str, before: int, last: int) -> None:
    restoring.report(utility, "skipped", f"{prefix}-{before + 1:06d} – {prefix}-{last:06d}")


def skip_meter_files(restoring: Restoring) -> None:
    session, newer = restoring.work.session, restoring.newer(MeterSwapExport)
    for utility in restoring.utilities:
        issued = [each.number for each in newer if each.utility == utility]
        last = max([meters.last_export(session, utility), *issued])
        restoring.set_floor(meters.series(utility), last + restoring.margin(METER_FILES_PER_DAY))


def restart_feeds(restoring: Restoring) -> None:
    """Empty each feed that has lost items. Its cursors expire, so its reader starts again."""
    session, margin = restoring.work.session, restoring.margin(CHANGES_PER_DAY)
    newer = {(each.utility, each.reader): each.last for each in restoring.newer(Feed)}
    for utility in restoring.utilities:
        own = {key: last for key, last in newer.items() if key[0] == utility}
        readers = session.scalars(select(Feed.reader).filter_by(utility=utility))
        keys = {*own, *((utility, reader) for reader in readers)}
        for key, feed in feeds.lock_feeds(session, keys).items():
            last = max(feed.last, own.get(key, 0)) + margin
            if last > feed.last:
                feed.last = feed.purged = last
                feed.last_id = feed.purged_id = restoring.restore.id
                session.execute(delete(FeedItem).filter_by(utility=utility, reader=feed.reader))
        if margin:  # for the feeds that began since the backup
            highest = session.scalar(select(func.max(Feed.last)).filter_by(utility=utility))
            restoring.set_floor(feeds.series(utility), highest or margin)
