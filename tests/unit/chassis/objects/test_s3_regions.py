"""The host, region and bucket of S3 requests. No request leaves the process."""

from __future__ import annotations

import io
from dataclasses import dataclass, field
from typing import Any, NamedTuple

import pytest
import urllib3

from services.chassis.objects import StoreFailed, store_from

STOCKHOLM = "s3://A:B@s3.eu-north-1.amazonaws.com/portal"
THERE, MISSING = (200, {}), (404, {})


class Sent(NamedTuple):
    method: str
    url: str
    region: str
    body: bytes


@dataclass
class Network:
    """Records requests; answers from `answers`, and with 200 when there are no more."""

    answers: list[tuple[int, dict[str, str]]] = field(default_factory=list)
    sent: list[Sent] = field(default_factory=list)

    def urlopen(self, method: str, url: str, body: Any, headers: Any, **_: Any) -> Any:
        self.sent.append(Sent(method, url, headers["Authorization"].split("/")[2], body or b""))
        status, answered = self.answers.pop(0) if self.answers else THERE
        return urllib3.HTTPResponse(io.BytesIO(), answered, status)


@pytest.fixture
def network(monkeypatch: pytest.MonkeyPatch) -> Network:
    recorder = Network()
    monkeypatch.setattr(urllib3.PoolManager, "urlopen", recorder.urlopen)
    return recorder


@pytest.mark.parametrize(
    ("address", "url", "region"),
    [
        (STOCKHOLM, "https://portal.s3.eu-north-1.amazonaws.com/a", "eu-north-1"),
        (f"{STOCKHOLM}?style=path", "https://s3.eu-north-1.amazonaws.com/portal/a", "eu-north-1"),
        (
            "s3://A:B@s3.dualstack.eu-west-1.amazonaws.com/portal",
            "https://portal.s3.dualstack.eu-west-1.amazonaws.com/a",
            "eu-west-1",
        ),
        ("s3://A:B@s3.test/portal?region=garage", "https://s3.test/portal/a", "garage"),
        ("s3://A:B@s3.test/portal?style=virtual", "https://portal.s3.test/a", "us-east-1"),
        ("s3://A:B@s3:8333/portal?secure=0", "http://s3:8333/portal/a", "us-east-1"),
    ],
)
def test_a_request_keeps_its_host_and_is_signed_for_the_region(
    address: str, url: str, region: str, network: Network
) -> None:
    store_from(address).put("a", [b"x"], 1)

    assert network.sent[-1] == ("PUT", url, region, b"x")


def test_a_missing_bucket_is_created_in_the_region(network: Network) -> None:
    network.answers = [MISSING]

    store_from(STOCKHOLM).ensure_reachable()

    created = network.sent[1]
    assert created[:3] == ("PUT", "https://s3.eu-north-1.amazonaws.com/portal", "eu-north-1")
    assert b"<LocationConstraint>eu-north-1<" in created.body


@pytest.mark.parametrize(
    ("address", "create"),
    [("s3://A:B@s3.amazonaws.com/portal", True), (STOCKHOLM, False)],
    ids=["no region is named", "as for a backup"],
)
def test_a_missing_bucket_is_not_created(address: str, create: bool, network: Network) -> None:
    network.answers = [MISSING]

    with pytest.raises(StoreFailed, match=r"OBJECT_STORE.*no_bucket"):
        list(store_from(address, create=create).walk())

    assert [sent.method for sent in network.sent] == ["HEAD"]


def test_a_mistyped_former_bucket_does_not_count_as_an_emptied_one(network: Network) -> None:
    network.answers = [THERE, THERE, MISSING]

    with pytest.raises(StoreFailed, match="no_bucket"):
        store_from(f"{STOCKHOLM} then s3://A:B@s3.test/protal").ensure_reachable()


def test_a_bucket_that_an_earlier_release_created_in_the_usa_still_opens(network: Network) -> None:
    network.answers = [(301, {"x-amz-bucket-region": "us-east-1"})]

    store_from(STOCKHOLM).put("a", [b"x"], 1)

    assert network.sent[-1][:3] == (
        "PUT",
        "https://portal.s3.us-east-1.amazonaws.com/a",
        "us-east-1",
    )


def test_explicit_region_is_never_redirected(network: Network) -> None:
    network.answers = [(301, {"x-amz-bucket-region": "us-east-1"})]

    with pytest.raises(StoreFailed, match="wrong_region"):
        store_from(f"{STOCKHOLM}?region=eu-north-1").put("a", [b"x"], 1)

    assert {sent.region for sent in network.sent} == {"eu-north-1"}


def test_a_bucket_in_a_third_region_is_not_taken_for_the_default(network: Network) -> None:
    network.answers = [(301, {"x-amz-bucket-region": "eu-west-1"})]

    with pytest.raises(StoreFailed, match="wrong_region"):
        store_from(STOCKHOLM).ensure_reachable()
