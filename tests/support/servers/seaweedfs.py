"""SeaweedFS with the command of compose.yaml, on loopback and free ports."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from ipaddress import IPv4Address
from pathlib import Path

from deploy.images.build import compose
from deploy.images.site_files import s3_users, with_own_store
from deploy.local.ports import assign
from services.chassis.objects import StoreFailed, store_from
from tests.support import seeded
from tests.support.servers.daemon import conda_program, daemon
from tests.support.waiting import until

CONTAINER = "127.0.0.2"
"""A loopback address that stands in for the server's address on the container network."""
IMAGE_FLAGS = ("-volume.max=0", "-master.volumeSizeLimitMB=1024")
"""The flags that the SeaweedFS container image's entrypoint adds to the command."""
PORT_FLAGS = [
    f"{part}.port{kind}" for part in ("master", "volume", "filer", "s3") for kind in ("", ".grpc")
]
LISTENING = "0A"
"""The code of the TCP LISTEN state in /proc/net/tcp."""


class SeaweedFS:
    """A SeaweedFS server. `folder` persists its data between runs."""

    def __init__(self, folder: Path) -> None:
        self._folder, self.data = folder, folder / "data"
        self.data.mkdir(parents=True)
        self.ports = assign((*PORT_FLAGS, "s3.port.iceberg"), {}, ())
        site_secrets = {"s3": seeded.word(40)}
        (folder / "s3.json").write_text(json.dumps(s3_users(site_secrets)))
        own = with_own_store({"OBJECT_STORE": "own"}, site_secrets)["OBJECT_STORE"]
        self.address = own.replace("@s3:8333", f"@{CONTAINER}:{self.ports['s3.port']}")

    @contextmanager
    def running(self, command: Sequence[str] = ()) -> Iterator[subprocess.Popen[bytes]]:
        """Run the server and yield once it accepts writes. `command` overrides compose.yaml's."""
        verb, *flags = command or compose()["services"]["s3"]["command"]
        for deployed, here in (
            ("=/data", f"={self.data}"),
            ("/etc/seaweedfs", str(self._folder)),
            ("=0.0.0.0", f"={CONTAINER}"),
            ("-ip=s3", f"-ip={CONTAINER}"),
        ):
            flags = [flag.replace(deployed, here) for flag in flags]
        ports = [f"-{flag}={port}" for flag, port in self.ports.items()]
        weed = str(conda_program("seaweedfs", "weed"))
        arguments = [weed, verb, *IMAGE_FLAGS, *ports, "-volume.preStopSeconds=0", *flags]
        with daemon(arguments, self._folder, {}, (CONTAINER, self.ports["s3.port"])) as process:
            until(self._stores, within=90, what="SeaweedFS to store a file")
            yield process

    def _stores(self) -> bool:
        with suppress(StoreFailed):
            store = store_from(self.address)
            store.put("ready", [b"x"], 1)
            store.delete("ready")
            return True
        return False


def listening(pid: int) -> set[tuple[str, int]]:
    """The IPv4 addresses and ports on which the process listens."""
    sockets = set()
    for descriptor in Path(f"/proc/{pid}/fd").iterdir():
        with suppress(FileNotFoundError):  # closed meanwhile
            sockets.add(str(descriptor.readlink()))
    rows = [line.split() for line in Path("/proc/net/tcp").read_text().splitlines()[1:]]
    own = [row[1] for row in rows if row[3] == LISTENING and f"socket:[{row[9]}]" in sockets]
    return {(str(IPv4Address(bytes.fromhex(each[:8])[::-1])), int(each[9:], 16)) for each in own}
