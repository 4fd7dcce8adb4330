"""Concurrent queries of one HTTP request share a message, and each gets its own reply."""

from __future__ import annotations

import asyncio
from typing import Any, ClassVar

import pytest

from gateway.platform.rpc import CallTimedOut
from gateway.platform.rpc.batching import Batcher
from services.cases.contract.operations.overview import MarkCaseSeen
from services.cases.contract.operations.reading import GetCase
from services.chassis.messages import Request
from services.chassis.messages.batch import MAX_QUERIES, Batch
from services.documents.contract.operations import ListDocuments

pytestmark = pytest.mark.anyio


class SlowCase(GetCase):
    """A query with a longer timeout than the default."""

    seconds: ClassVar[float] = 30.0

    @classmethod
    def served_by(cls) -> str:
        return "cases"


class Broker:
    """Records the operations of each message, and replies to each request with its own body."""

    def __init__(self) -> None:
        self.sent: list[list[str]] = []
        self.outcome: bytes | Exception | None = None
        self._batcher = Batcher(self._exchange)

    async def send(self, request: Request[Any], user: str = "ada", trace: str = "one") -> str:
        headers = {"x-token": user, "x-trace": trace}
        return (await self._batcher.send(request, headers)).decode()

    async def _exchange(self, _service: str, operation: str, body: str, *_rest: Any) -> bytes:
        parts = [(operation, body)]
        if operation == "batch":
            parts = [(one.operation, one.body) for one in Batch.model_validate_json(body).queries]
        self.sent.append([name for name, _body in parts])
        if isinstance(self.outcome, Exception):
            raise self.outcome
        return self.outcome or "\n".join(body for _name, body in parts).encode()


def _cases(count: int) -> list[GetCase]:
    return [GetCase(case_id=f"line\nbreak {number}") for number in range(count)]


async def test_queries_from_nested_gathers_share_one_message() -> None:
    broker, requested = Broker(), _cases(3)

    async def nested(first: GetCase, *rest: GetCase) -> list[str]:
        if not rest:
            return [await broker.send(first)]
        own, others = await asyncio.gather(broker.send(first), nested(*rest))
        return [own, *others]

    assert await nested(*requested) == [each.model_dump_json() for each in requested]
    assert broker.sent == [["get_case"] * 3]


async def test_a_full_batch_is_followed_by_another() -> None:
    broker, requested = Broker(), _cases(MAX_QUERIES + 2)
    replies = await asyncio.gather(*map(broker.send, requested))
    assert replies == [each.model_dump_json() for each in requested]
    assert [len(each) for each in broker.sent] == [MAX_QUERIES, 2]


@pytest.mark.parametrize(
    ("other", "how"),
    [
        (GetCase(case_id="b"), {"user": "per"}),
        (GetCase(case_id="b"), {"trace": "two"}),
        (ListDocuments(case_id="b"), {}),
        (MarkCaseSeen(case_id="b"), {}),
        (SlowCase(case_id="b"), {}),
    ],
    ids=["another caller", "another request", "another service", "a command", "a slow query"],
)
async def test_what_is_not_batched(other: Request[Any], how: dict[str, str]) -> None:
    broker = Broker()
    await asyncio.gather(broker.send(GetCase(case_id="a")), broker.send(other, **how))
    assert [len(each) for each in broker.sent] == [1, 1]


@pytest.mark.parametrize("outcome", [CallTimedOut("cases"), b"refused"])
async def test_a_failed_message_fails_all_its_queries(outcome: bytes | Exception) -> None:
    broker = Broker()
    broker.outcome = outcome
    replies = await asyncio.gather(*map(broker.send, _cases(2)), return_exceptions=True)
    assert replies == [outcome.decode() if isinstance(outcome, bytes) else outcome] * 2


async def test_a_cancelled_query_does_not_affect_the_others() -> None:
    broker, requested = Broker(), _cases(2)
    first, second = (asyncio.create_task(broker.send(each)) for each in requested)
    await asyncio.sleep(0)
    first.cancel()
    assert await second == requested[1].model_dump_json()


async def test_heavy_queries_are_sent_separately(monkeypatch):
    monkeypatch.setattr(GetCase, "heavy", True)
    broker = Broker()
    await asyncio.gather(*map(broker.send, _cases(2)))
    assert [len(each) for each in broker.sent] == [1, 1]
