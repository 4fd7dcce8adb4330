"""Every running service rejects forged tokens and supports live key rotation."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from deploy.local.description import Description
from gateway.features.administration.housekeeping import HOUSEKEEPING
from gateway.platform.rpc import RemoteRefusal, Services
from services.chassis.messages import Actor
from services.chassis.tokens import TokenSigner
from tests.journeys.conftest import STAFF as DESK
from tests.journeys.visitor import Visitor
from tests.support import seeded
from tests.support.forgeries import FORGERIES, STAFF, Mint, new_key, public_half
from tests.support.waiting import until

OK = "ok"
NOBODY = {"SignInRequired"}


class Endpoints:
    """Calls an administrator-only operation on each service with a given token."""

    def __init__(self, testbed: Description) -> None:
        every = json.loads(Path(testbed.environment_file).read_text())
        self.private = Path(every["identity"]["TOKEN_PRIVATE_KEYS"])
        self.public = Path(every["identity"]["TOKEN_PUBLIC_KEYS"])
        self._uri = testbed.amqp_uris["gateway"]

    @property
    def mint(self) -> Mint:
        """A token builder with the instance's current keys."""
        return Mint.at(self.private, self.public)

    def try_all(self, tokens: dict[str, str]) -> dict[str, dict[str, str]]:
        """Return each service's outcome, `ok` or an error code, by token name."""

        async def all_at_once() -> dict[str, dict[str, str]]:
            services = Services(self._uri)
            await services.start()
            try:
                return {name: await _at_each(services, token) for name, token in tokens.items()}
            finally:
                await services.stop()

        return asyncio.run(all_at_once())

    def answers(self, token: str) -> set[str]:
        """Return the set of outcomes that the services give for one token."""
        return set(self.try_all({"it": token})["it"].values())

    @contextmanager
    def keys(self, signing: list[dict[str, Any]]) -> Iterator[None]:
        """Temporarily install these keys: the first signs, and all of them verify."""
        before = self.private.read_text(), self.public.read_text()
        try:
            public = [public_half(key) for key in signing]
            self.public.write_text(json.dumps({"keys": public}))
            self.private.write_text(json.dumps({"keys": signing}))
            yield
        finally:
            self.private.write_text(before[0])
            self.public.write_text(before[1])


async def _at_each(services: Services, token: str) -> dict[str, str]:
    output = await asyncio.gather(
        *(_at(services, module.ListParked(), token) for module in HOUSEKEEPING.values())
    )
    return dict(zip(HOUSEKEEPING, output, strict=True))


async def _at(services: Services, request: Any, token: str) -> str:
    try:
        await services.call(request, token=token, key=seeded.identifier())
    except RemoteRefusal as refusal:
        return refusal.code
    return OK


@pytest.fixture(scope="module")
def endpoints(testbed: Description) -> Endpoints:
    return Endpoints(testbed)


def test_every_service_accepts_a_valid_token_and_rejects_forgeries(endpoints: Endpoints) -> None:
    mint = endpoints.mint
    assert endpoints.answers(mint.right()) == {OK}
    output = endpoints.try_all({name: forgery.make(mint) for name, forgery in FORGERIES.items()})
    believed = {
        name: answers for name, answers in output.items() if set(answers.values()) != NOBODY
    }
    assert believed == {}


def test_contractor_token_is_rejected_for_staff_operations(endpoints: Endpoints) -> None:
    contractor = STAFF.model_copy(update={"audience": "contractor"})
    assert endpoints.answers(TokenSigner(str(endpoints.private)).sign(contractor)) == {
        "RoleMissing"
    }


def test_token_is_rejected_after_its_session_ends(
    endpoints: Endpoints, testbed: Description
) -> None:
    with Visitor(testbed, "operator") as administrator:
        me = administrator.log_in_anew(*DESK["administrator"])
        actor = Actor(
            audience="operator",
            user_id=me["person_id"],
            name=me["name"],
            utility=me["utility"],
            roles=frozenset(me["staff_roles"]),
            session_id=me["session_id"],
        )
        kept = TokenSigner(str(endpoints.private)).sign(actor)
        assert endpoints.answers(kept) == {OK}
        administrator.request_json("DELETE", "/sessions/current")
    until(lambda: endpoints.answers(kept) == NOBODY, within=5, what="the token refused everywhere")


def test_keys_rotate_without_downtime(endpoints: Endpoints, testbed: Description) -> None:
    old_keys, old_token = endpoints.mint.keys, endpoints.mint.right()
    with Visitor(testbed, "operator") as caseworker:
        caseworker.log_in(*DESK["administrator"])
        with endpoints.keys([new_key(seeded.identifier()), *old_keys]):
            new_token = endpoints.mint.right()
            until(lambda: endpoints.answers(new_token) == {OK}, within=5, what="the new key known")
            assert endpoints.answers(old_token) == {OK}
            assert caseworker.get("/operator/parked")["silent"] == []
        assert endpoints.answers(old_token) == {OK}
        assert caseworker.request("GET", "/operator/parked").status_code == 200
