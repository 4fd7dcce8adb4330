"""The faults of the failover check, in order."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import Literal

import httpx

from deploy.local.cluster.commands import primary
from deploy.local.cluster.layout import BROKERS, DATABASES, ETCD, REPLICAS, REPLICATED, replica_name
from deploy.local.description import Description
from deploy.local.paths import DataFolder
from tests.journeys.phones import NO_CERTIFICATES
from tests.support.waiting import until


@dataclass(frozen=True)
class Fault:
    """A kill or a partition of `target`: a process, `primary`, `standby` or an active relay."""

    action: Literal["kill", "cut"]
    target: str

    @property
    def shortest_seconds(self) -> float:
        """How long the fault lasts at least. A partition outlasts the timeouts that detect it."""
        return 25.0 if self.action == "cut" else 3.0

    def process(self, testbed: Description) -> str:
        """Return the name of the process that has the target's role at present."""
        if self.target in ("primary", "standby"):
            leader = until(lambda: primary(DataFolder(Path(testbed.data_dir))), what="a primary")
            return next(
                name for name in DATABASES if (name == leader) == (self.target == "primary")
            )
        if self.target.endswith("-relay"):
            return str(until(lambda: _active(testbed, self.target), what="an active relay"))
        return self.target


def _active(testbed: Description, relay: str) -> str | None:
    for name in (f"{relay}-{number}" for number in REPLICAS):
        address = f"http://127.0.0.1:{testbed.metrics_ports[name]}/metrics"
        if "relay_active 1.0" in httpx.get(address, verify=NO_CERTIFICATES).text:
            return name
    return None


# A role that is killed twice is held by the other node the second time.
FAULTS = (
    *(Fault("cut", name) for name in ("gateway-1", BROKERS[0], "primary", "cases-relay")),
    *(Fault("kill", name) for name in (*BROKERS, "primary", "primary", "standby", *ETCD)),
    *(
        Fault("kill", each.name if each.name.endswith("-relay") else replica_name(each, number))
        for each in REPLICATED
        for number in REPLICAS
    ),
)


def chosen(selection: str) -> list[Fault]:
    """Return all faults, or those of a list such as `kill:primary,cut:cases-1`."""
    if selection == "all":
        return list(FAULTS)
    pairs = [each.partition(":") for each in selection.split(",")]
    assert all(action in ("kill", "cut") for action, _, _ in pairs), "write kill:NAME or cut:NAME"
    return [Fault("cut" if action == "cut" else "kill", target) for action, _, target in pairs]
