"""Runs many stories interleaved, in chronological order.

A story is a generator that yields the time of its next step. Times are counted in working days
before today, so the same steps are possible whatever today's weekday is.
"""

from __future__ import annotations

import heapq
from collections.abc import Iterator
from concurrent.futures import Future
from datetime import date, datetime, time, timedelta
from itertools import count
from pathlib import Path
from random import Random
from typing import Any

import yaml
from pydantic import BaseModel

from deploy.local.demo import sending
from deploy.local.demo.history.cluster import Cluster, Refused
from deploy.local.demo.history.jobs import set_clock
from deploy.local.output import echo
from services.chassis.clock import OSLO
from services.chassis.messages import Actor, Request, confirming
from services.chassis.norway import add_working_days, at_local_time, start_of_day

Story = Iterator[datetime]
OFFICE_HOURS = (7.5, 15.5)
MAX_RETRIES = 3
RECENTLY = timedelta(hours=3)


def read_content(name: str) -> dict[str, Any]:
    """Return the YAML file of that name in this package."""
    text = Path(__file__).with_name(f"{name}.yaml").read_text(encoding="utf-8")
    content: dict[str, Any] = yaml.safe_load(text)
    return content


class Timeline:
    """The queue of scenarios with remaining steps. No step is later than `end`, the present."""

    def __init__(self, cluster: Cluster, end: datetime) -> None:
        self.cluster = cluster
        self.end = end
        self.today = end.astimezone(OSLO).date()
        self._waiting: list[tuple[datetime, int, Story, Future[None]]] = []
        self._order = count()

    def day(self, ago: int) -> date:
        """Return the date so many working days before today; a negative count is after it."""
        return add_working_days(self.today, -ago)

    def at(self, ago: int, hour: int) -> datetime:
        """Return the time at the given hour on the given working day."""
        return at_local_time(self.day(ago), time(hour))

    def during(self, ago: int, dice: Random) -> datetime:
        """Return a time in that day's office hours; for today, in its last three hours."""
        share = dice.random()
        if ago == 0:
            first = max(start_of_day(self.today), self.end - RECENTLY)
            return first + (self.end - first) * share
        opens, closes = OFFICE_HOURS
        return start_of_day(self.day(ago)) + timedelta(hours=opens + (closes - opens) * share)

    def add(self, story: Story) -> None:
        """Run the scenario to its next `yield`, and queue it again unless that time is after
        `end`.
        """
        at = next(story, None)
        if at is not None and at <= self.end:
            # The scenario's letters and file inspections run in the background, and must finish
            # before its next step.
            documents_done = self.cluster.checkpoint("documents")
            heapq.heappush(self._waiting, (at, next(self._order), story, documents_done))

    def run(self) -> None:
        """Run every step, with the clock set to its time, and print each day that it reaches."""
        day = None
        while self._waiting:
            at, _, story, documents_done = heapq.heappop(self._waiting)
            if day != (day := at.astimezone(OSLO).date()):
                echo(f"Reached {day:%-d %B %Y}.")
            documents_done.result()
            set_clock(at)
            self.add(story)


class Script:
    """One scenario's calls and random choices, identical in every run so that runs can resume."""

    def __init__(self, timeline: Timeline, name: str) -> None:
        self.timeline = timeline
        self.name = name
        self.dice = Random(name)  # noqa: S311 - repeatable demo data, no secret
        self._calls = count(1)

    def call[Reply: BaseModel](self, request: Request[Reply], actor: Actor) -> Reply:
        """Run an operation with the scenario's next idempotency key.

        It gets its subject's current version if it lacks it, and every question is confirmed.
        """
        cluster, key = self.timeline.cluster, f"history:{self.name}:{next(self._calls)}"
        for _ in range(MAX_RETRIES):
            try:
                return cluster.call(request, actor, key)
            except Refused as refusal:
                if refusal.code in sending.UNREAD:
                    query, field = sending.reading(request, actor.utility)
                    version = getattr(cluster.call(query, actor, ""), field)
                    request = sending.with_version(request, version)
                elif confirmed := confirming(request, refusal.errors):
                    request = confirmed
                else:
                    raise
        return cluster.call(request, actor, key)

    def during(self, ago: int) -> datetime:
        """Return a time on the working day so many days ago."""
        return self.timeline.during(ago, self.dice)
