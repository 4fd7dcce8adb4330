"""In-memory token bucket rate limiter, with one bucket per caller.

When the bucket table is full, new callers share one overflow bucket. Gateways exchange their counts
(`shared_rates.py`), so spreading requests over several gains little.
"""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Mapping
from dataclasses import dataclass

from gateway.platform.refusals import TooManyRequests
from services.chassis import clock

MAX_BUCKETS = 20_000
_OVERFLOW_BUCKET = ""
_SHARING_DIVISOR = 20
"""A caller's count is shared with other gateways once it reaches 1/20 of the burst size."""


@dataclass(slots=True)
class _Bucket:
    spent: float
    at: float
    unshared: int = 0


class Rate:
    """A rate limit: a burst of `at_once` requests, then `a_minute` requests per minute."""

    def __init__(self, *, at_once: int, a_minute: float, most: int = MAX_BUCKETS) -> None:
        self._at_once = at_once
        self._refill_seconds = 60.0 / a_minute
        self._most = most
        self._buckets: OrderedDict[str, _Bucket] = OrderedDict()
        self._to_share: set[str] = set()

    def count(self, who: str) -> None:
        """Count one request. Over the limit, raise TooManyRequests (with a retry time) instead."""
        name, bucket = self._refilled_bucket(who)
        self._ensure_room(bucket)
        bucket.spent += 1
        bucket.unshared += 1
        if bucket.unshared * _SHARING_DIVISOR >= self._at_once:
            self._to_share.add(name)
        self._store(name, bucket)

    def ensure_room(self, who: str) -> None:
        """Raise TooManyRequests if one more request would exceed the limit, without counting it."""
        self._ensure_room(self._refilled_bucket(who)[1])

    def take_unshared(self) -> dict[str, int]:
        """Return and reset the counts not yet shared with other gateways, for heavy callers
        only.
        """
        unshared = {}
        for name in self._to_share:
            if bucket := self._buckets.get(name):
                unshared[name], bucket.unshared = bucket.unshared, 0
        self._to_share.clear()
        return unshared

    def add(self, spent: Mapping[str, int]) -> None:
        """Add counts reported by another gateway.

        The bucket may go into debt by one more burst. Otherwise what several gateways accept
        between two exchanges would be forgiven, and each would allow the full sustained rate.
        """
        for who, times in spent.items():
            name, bucket = self._refilled_bucket(who)
            bucket.spent = min(bucket.spent + times, 2 * self._at_once)
            self._store(name, bucket)

    def levels(self) -> dict[str, float]:
        """Return the tokens spent by each caller who has used at least half of the burst."""
        now = clock.monotonic()
        for bucket in self._buckets.values():
            self._refill(bucket, now)
        spent = {name: bucket.spent for name, bucket in self._buckets.items()}
        return {name: tokens for name, tokens in spent.items() if 2 * tokens >= self._at_once}

    def raise_to(self, levels: Mapping[str, float]) -> None:
        """Adopt another gateway's `levels` where they are higher than this one's."""
        for who, spent in levels.items():
            name, bucket = self._refilled_bucket(who)
            bucket.spent = max(bucket.spent, spent)
            self._store(name, bucket)

    def _ensure_room(self, bucket: _Bucket) -> None:
        over = bucket.spent + 1 - self._at_once
        if over > 0:
            raise TooManyRequests(retry_after=int(over * self._refill_seconds) + 1)

    def _refilled_bucket(self, who: str) -> tuple[str, _Bucket]:
        """Return the caller's refilled bucket, or the shared overflow bucket if the table is
        full.
        """
        now = clock.monotonic()
        if who not in self._buckets and len(self._buckets) >= self._most:
            oldest, longest_silent = next(iter(self._buckets.items()))
            self._refill(longest_silent, now)
            if longest_silent.spent:
                who = _OVERFLOW_BUCKET
            else:
                del self._buckets[oldest]
        bucket = self._buckets.get(who) or _Bucket(0.0, now)
        self._refill(bucket, now)
        return who, bucket

    def _refill(self, bucket: _Bucket, now: float) -> None:
        bucket.spent = max(0.0, bucket.spent - (now - bucket.at) / self._refill_seconds)
        bucket.at = now

    def _store(self, name: str, bucket: _Bucket) -> None:
        self._buckets[name] = bucket
        self._buckets.move_to_end(name)
