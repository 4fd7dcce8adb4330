"""The rehearsal's replicas share no private folder, and its partitions stay in its network."""

import asyncio
import re
from dataclasses import replace
from ipaddress import ip_network

import pytest

from deploy.local.cluster import replicas
from deploy.local.cluster.layout import NODES, Network
from deploy.local.cluster.partitions import Partitions, ruleset
from deploy.local.failure import CannotStart
from deploy.local.keys import ensure_keys
from deploy.local.paths import DataFolder
from deploy.local.processes import PROCESSES
from deploy.local.settings import Instance

NETWORK = Network("127.150.7")


def test_a_gateway_shares_its_folders_and_address_only_with_its_lifeline(
    instance: Instance,
) -> None:
    ensure_keys(instance.data)
    added = {name: 30_000 + number for number, name in enumerate(replicas.PORTS)}
    clustered = replace(instance, ports=instance.ports | added)
    gateways, lifelines = (
        [
            replicas.replica_launch(process, number, clustered, NETWORK).environment
            for process in PROCESSES
            if process.name == name
            for number in (1, 2)
        ]
        for name in ("gateway", "lifeline")
    )
    for own, partners in (
        ("SPOOL_DIR", "SPOOL_DIR"),
        ("LIFELINE_DIR", "LIFELINE_DIR"),
        ("BIND", "METRICS_HOST"),
    ):
        assert gateways[0][own] != gateways[1][own]
        assert [each[own] for each in gateways] == [each[partners] for each in lifelines]


def test_network_is_on_loopback_and_survives_a_restart(data: DataFolder) -> None:
    first = Network.of(data)
    assert ip_network(f"{first.prefix}.0/24").is_loopback
    assert Network.of(data) == first


@pytest.mark.parametrize("node", [NODES[1], NODES[-1]])
def test_partition_rules_name_only_the_clusters_addresses(node: str) -> None:
    rules = ruleset(NETWORK, node, group=65100)
    addresses = set(re.findall(r"\d+\.\d+\.\d+\.\d+(?:/\d+)?", rules))
    assert addresses == {NETWORK.address(node), "127.150.7.0/24"}
    assert "flags owner" in rules, "the kernel must delete the table when its process exits"


def test_a_process_that_is_not_a_node_cannot_be_cut_off() -> None:
    with pytest.raises(CannotStart, match="clamav is not a node"):
        asyncio.run(Partitions(NETWORK).cut("clamav"))
