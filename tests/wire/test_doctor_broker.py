"""The broker check, against the instance's RabbitMQ."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

import pytest

from deploy.doctor.registry import CHECKS
from deploy.doctor.runner import run_check
from deploy.local.ports import assign

[BROKER] = [check for check in CHECKS if check.name == "broker"]


def check(process, service, uri):
    environment = {"PROCESS": process, "SERVICE": service, "AMQP_URI": uri}
    result = run_check(replace(BROKER, processes=(process,)), {process: environment})
    return result.state, "\n".join(advice["en"] for advice in result.advice)


def test_every_kind_of_process_passes(testbed):
    environments = json.loads(Path(testbed.environment_file).read_text())
    one_of_each = replace(BROKER, processes=("topology", "gateway", "cases", "lifeline"))
    result = run_check(one_of_each, environments)
    assert (result.state, result.advice) == ("ok", [])


@pytest.mark.parametrize(
    ("service", "lacking"),
    [
        ("cases", ['"read" on rpc-cases', '"read" on cases.inbox', '"write" on cases.events']),
        ("gateway", ['"bind" on cases.events', '"write" on nameko-rpc']),
    ],
)
def test_the_permissions_that_another_user_lacks_are_named(testbed, service, lacking):
    state, advice = check(service, service, testbed.amqp_uris["notify"])
    assert state == "failed"
    assert [each for each in lacking if each not in advice] == []


def test_a_missing_queue_is_named(testbed):
    state, advice = check("absent", "absent", testbed.amqp_admin)
    assert (state, advice) == ("failed", "A queue or an exchange is missing. Run topology.")


def test_a_wrong_password_is_named_but_not_printed(testbed):
    uri = testbed.amqp_uris["cases"].replace("cases:", "cases:hunter2")
    state, advice = check("cases-relay", "cases", uri)
    assert state == "failed"
    assert advice.startswith("RabbitMQ rejected the login of cases-relay.")
    assert "hunter2" not in advice


def test_a_wrong_address_is_named():
    server = f"127.0.0.1:{assign(['unused'], {}, ())['unused']}"
    assert f"does not answer at {server}" in check("cases", "cases", f"amqp://a:b@{server}")[1]


def test_a_malformed_address_is_named():
    assert "not an AMQP URL" in check("cases", "cases", "amqp://a:b@127.0.0.1:port")[1]
