"""Health check of emergency paging."""

from __future__ import annotations

from services.chassis.messages import PUBLIC, Message, Query


class WatchState(Message):
    """The stages of emergency paging that are over a minute late; empty when healthy."""

    late: list[str]


class CheckWatch(Query[WatchState]):
    """Check that emergencies are paged on time (public; for the gateway's internal use)."""

    access = PUBLIC
