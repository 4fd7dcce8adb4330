"""The three nodes of the RabbitMQ cluster."""

from dataclasses import replace

from deploy.local.child import Launch
from deploy.local.cluster.layout import BROKERS, Network, group_of
from deploy.local.logs import Console
from deploy.local.rabbitmq_server import RabbitmqServer
from deploy.local.settings import Instance

PORTS = tuple(f"distribution/{name}" for name in BROKERS)
NET_TICK_SECONDS = 8
"""Nodes declare a silent peer down after about this long. The default is 60."""


class BrokerNode(RabbitmqServer):
    """One RabbitMQ node, with its own address and folder. All nodes share one port mapper."""

    def __init__(self, name: str, instance: Instance, network: Network, console: Console) -> None:
        ports = {**instance.ports, "rabbitmq-distribution": instance.ports[f"distribution/{name}"]}
        super().__init__(instance.data, ports, instance.secrets, console)
        self.name, self.host = name, network.address(name)
        self.home = replace(self.home, path=self.home.folder(name))
        self._members = {each: f"{each}@{network.address(each)}" for each in BROKERS}
        self._addresses = ",".join(map(network.address, BROKERS))
        self.node_name = self._members[name]

    def write_cluster_settings(self) -> None:
        """Write the single node's settings, plus the members and the partition handling."""
        lines = [
            "cluster_partition_handling = pause_minority",
            f"net_ticktime = {NET_TICK_SECONDS}",
        ]
        if self.name != BROKERS[0]:  # the first node forms the cluster
            lines.append("cluster_formation.peer_discovery_backend = classic_config")
            lines += [
                f"cluster_formation.classic_config.nodes.{number} = {member}"
                for number, member in enumerate(self._members.values(), start=1)
            ]
        self.write_settings("\n".join([*lines, ""]))

    def port_mapper(self) -> Launch:
        """Return how to start the port mapper on every node's address."""
        single = super().port_mapper()
        return replace(
            single, command=("epmd", "-address", self._addresses, "-port", str(single.port))
        )

    def launch(self) -> Launch:
        """Return how to start the node."""
        single = super().launch()
        environment = {**single.environment, "RABBITMQ_USE_LONGNAME": "true"}
        return replace(single, name=self.name, environment=environment, group=group_of(self.name))
