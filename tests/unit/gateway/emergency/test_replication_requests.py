"""The peer listener stores only authentic, well-formed requests."""

from __future__ import annotations

from pathlib import Path

import pytest
from httpx import AsyncClient

from gateway.emergency.replication import transport
from gateway.emergency.replication.cipher import Cipher, NotAuthentic
from gateway.emergency.replication.messages import PATH, Bundle, Reply, Request, SpoolFile
from services.chassis import clock
from tests.unit.gateway.emergency.replicas import SECRET, Replica

pytestmark = pytest.mark.anyio


def request(reference: str = "A-7K3M9Q", suffix: str = "rung") -> Request:
    """Build a request with one file, without validating its name."""
    file = SpoolFile(content="{}", written_at=clock.now().timestamp())
    bundle = Bundle.model_construct(reference=reference, files={suffix: file})
    return Request.model_construct(node="peer", bundles=[bundle])


async def post(replica: Replica, body: bytes) -> int:
    async with AsyncClient(trust_env=False, verify=False, timeout=30) as client:  # noqa: S501  # no TLS
        return (await client.post(replica.url + PATH, content=body)).status_code


async def test_only_the_shared_secret_is_accepted(replicas: list[Replica]) -> None:
    replica = replicas[0]
    await replica.start()
    for body in (b"", request().model_dump_json().encode(), Cipher("other").encrypt(request())):
        assert await post(replica, body) == 403
    assert replica.files == set()
    assert await post(replica, Cipher(SECRET).encrypt(request())) == 200
    assert replica.files == {"A-7K3M9Q.rung"}


async def test_names_cannot_escape_the_spool(replicas: list[Replica], tmp_path: Path) -> None:
    replica = replicas[0]
    await replica.start()
    for invalid in (
        request("../A-7K3M9Q"),
        request(str(tmp_path / "A-7K3M9Q")),
        request("A-7K3M9Q\n"),
        request(suffix="rung/../../A-7K3M9Q"),
        request(suffix=""),
    ):
        assert await post(replica, Cipher(SECRET).encrypt(invalid)) == 400
    assert list(tmp_path.rglob("A-*")) == []


def test_reply_is_valid_only_for_its_own_request() -> None:
    cipher = Cipher(SECRET)
    requested, other = cipher.encrypt(request()), cipher.encrypt(request())
    reply = cipher.encrypt(Reply(node="peer"), requested)
    assert Reply.model_validate_json(cipher.decrypt(reply, requested)).node == "peer"
    with pytest.raises(NotAuthentic):
        cipher.decrypt(reply, other)


@pytest.mark.parametrize(("secret", "cause"), [("other", "HTTP 403"), (SECRET, "Content-Length")])
async def test_a_refusal_or_an_oversized_reply_fails_with_its_cause(
    replicas, monkeypatch, secret, cause
):
    await replicas[0].start()
    monkeypatch.setattr(transport, "MAX_MESSAGE_BYTES", 10)
    client = transport.PeerClient(Cipher(secret))
    try:
        with pytest.raises(transport.PeerFailed, match=cause):
            await client.exchange(replicas[0].url, request())
    finally:
        await client.close()
