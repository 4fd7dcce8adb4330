"""Network partitions: nftables rules that silently drop a node's packets.

The rules match only addresses of the cluster's own loopback network. Each partition is a table
that an `nft` process owns, so the kernel deletes it when that process exits, which it does when the
supervisor closes its input or is killed.
"""

import asyncio

from deploy.local.cluster.layout import NODES, Network, group_of, node_of
from deploy.local.failure import CannotStart
from deploy.local.server_files import NFT

TIMEOUT_SECONDS = 10.0


def ruleset(network: Network, node: str, group: int) -> str:
    """Return the commands that cut off a node, as one line and therefore one transaction.

    Outgoing loopback connections all have the source address 127.0.0.1, so the node's own are
    recognised by its group id. Packets are dropped on input, where the sender gets no error.
    """
    address = network.address(node)
    table = f"ip partition_{address.replace('.', '_')}"
    request, response = "ip daddr . tcp sport @opened", "ip saddr . tcp dport @opened"
    rules = (
        f"ip daddr {address} {request} accept",  # within the node, as from Patroni to PostgreSQL
        f"ip saddr {address} {response} accept",
        f"ip daddr {address} drop",
        f"ip saddr {address} drop",
        f"{request} drop",
        f"{response} drop",
    )
    return "; ".join(
        (
            f"add table {table} {{ flags owner; }}",
            f"add set {table} opened {{ type ipv4_addr . inet_service; flags dynamic; }}",
            f"add chain {table} sent {{ type filter hook output priority 0; }}",
            f"add chain {table} received {{ type filter hook input priority 0; }}",
            f"add rule {table} sent ip saddr != {address} ip daddr {network.prefix}.0/24"
            f" meta skgid {group} add @opened {{ ip daddr . tcp sport }}",
            *(f"add rule {table} received {rule}" for rule in rules),
        )
    )


class Partitions:
    """The nodes that are cut off at present."""

    def __init__(self, network: Network) -> None:
        self._network = network
        self._owners: dict[str, asyncio.subprocess.Process] = {}

    async def cut(self, name: str) -> None:
        """Cut off the node that a process runs on. Raises CannotStart."""
        node = node_of(name)
        if node not in NODES:
            raise CannotStart(f"{name} is not a node of the cluster")
        if (group := group_of(node)) is None:
            raise CannotStart("a partition needs a cluster that was started as root")
        if node in self._owners:
            return
        owner = self._owners[node] = await asyncio.create_subprocess_exec(
            NFT,
            "--interactive",
            stdin=asyncio.subprocess.PIPE,
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.STDOUT,
            start_new_session=True,
        )
        if problem := await _apply(owner, ruleset(self._network, node, group)):
            await self.heal(node)
            raise CannotStart(f"nftables refused the partition: {problem}")

    async def heal(self, name: str) -> None:
        """Reconnect a node, if it is cut off."""
        if owner := self._owners.pop(node_of(name), None):
            if owner.returncode is None:
                owner.kill()
            await owner.wait()

    async def heal_all(self) -> None:
        """Reconnect every node."""
        for node in list(self._owners):
            await self.heal(node)


async def _apply(owner: asyncio.subprocess.Process, commands: str) -> str:
    """Send commands to `nft`, and return its first error or an empty string."""
    if owner.stdin is None or owner.stdout is None:
        return "no pipe to nft"
    # nft prints nothing on success, so a command with known output follows.
    owner.stdin.write(f"{commands}\ndescribe tcp dport\n".encode())
    async with asyncio.timeout(TIMEOUT_SECONDS):
        while line := (await owner.stdout.readline()).decode(errors="replace"):
            if "Error" in line:
                return line.strip()
            if "payload expression" in line:
                return ""
    return "nft exited"
