"""The targets and errors of outbound requests. No request is sent."""

from __future__ import annotations

import pytest
import requests

from services.chassis.http_client import root_cause
from services.chassis.outbound import TargetRefused, parse


@pytest.mark.parametrize("url", ["https://firma.example/hook#top", "https://[2001:db8::1%25eth0]/"])
def test_a_url_with_a_fragment_or_an_interface_is_invalid(url: str) -> None:
    with pytest.raises(TargetRefused):
        parse(url)


def test_the_root_cause_is_the_wrapped_error_if_there_is_one() -> None:
    error = requests.ConnectionError()
    assert root_cause(error) is error
    error.__cause__ = TimeoutError()
    assert root_cause(error) is error.__cause__
