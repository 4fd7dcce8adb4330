"""A real in-memory S3 server on loopback: Ceph RGW with one monitor and one OSD."""

from __future__ import annotations

import http.client
import secrets
import subprocess
from pathlib import Path
from types import TracebackType
from typing import Self
from uuid import uuid4

from deploy.local import debian
from deploy.local.failure import CannotStart
from deploy.local.ports import assign
from tests.support.waiting import until

SECONDS = 60
"""The timeout for each command and for the gateway's first response."""
CONFIGURATION = """
[global]
fsid = {fsid}
mon host = [v2:127.0.0.1:{monitor}]
public addr = 127.0.0.1
cluster addr = 127.0.0.1
ms bind msgr1 = false
# Nobody but this machine reaches it, so its parts do not prove who they are to each other.
auth cluster required = none
auth service required = none
auth client required = none
ms mon client mode = crc
admin socket =
run dir = {folder}
crash dir = {folder}
keyring = {folder}/keyring
log file = {folder}/$name.log
mon cluster log file = {folder}/cluster.log
# One copy of everything, in one place.
osd pool default size = 1
osd pool default min size = 1
osd pool default pg num = 1
osd pool default pgp num = 1
osd pool default pg autoscale mode = off
osd crush chooseleaf type = 0
mon allow pool size one = true
# A single monitor has nobody to wait for.
paxos propose interval = 0.05
paxos min wait = 0.01
mon data avail crit = 0
mon data = {folder}/mon
osd data = {folder}/osd
osd objectstore = memstore
memstore device bytes = {room}
rgw data = {folder}/rgw
rgw frontends = beast endpoint=127.0.0.1:{gateway}
rgw thread pool size = 32
rgw rados pool pg num min = 1
rgw override bucket index max shards = 1
"""


class S3Server:
    """A context manager that runs the server. Raises CannotStart with the reason."""

    def __init__(self, folder: Path, room: int = 1024**3) -> None:
        self._folder, self._room = folder, room
        self._ports = assign(("monitor", "gateway"), {}, ())
        self._access, self._secret = secrets.token_hex(10), secrets.token_hex(20)
        self._daemons: list[subprocess.Popen[bytes]] = []

    def bucket(self, name: str) -> str:
        """Return a bucket's URL in the format of OBJECT_STORE."""
        server = f"127.0.0.1:{self._ports['gateway']}"
        return f"s3://{self._access}:{self._secret}@{server}/{name}?secure=0"

    def __enter__(self) -> Self:
        absent = debian.missing(debian.S3_SERVER)
        if absent:
            raise CannotStart(f"Debian's {', '.join(absent)} are not installed")
        try:
            self._start()
        except BaseException:
            self._end()
            raise
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self._end()

    def _start(self) -> None:
        fsid, folder = str(uuid4()), self._folder
        for inner in ("mon", "osd", "rgw"):
            (folder / inner).mkdir()
        settings = CONFIGURATION.format(fsid=fsid, folder=folder, room=self._room, **self._ports)
        (folder / "ceph.conf").write_text(settings)
        monitor, card = f"[v2:127.0.0.1:{self._ports['monitor']}]", str(folder / "monmap")
        self._run("monmaptool", "--create", "--fsid", fsid, "--addv", "a", monitor, card)
        self._run("ceph-mon", "-f", "-i", "a", "--mkfs", "--monmap", card)
        self._keep_running("ceph-mon", "-f", "-i", "a")
        self._run("ceph", "osd", "new", fsid)
        self._run("ceph-osd", "-f", "-i", "0", "--mkfs", "--osd-uuid", fsid)
        self._keep_running("ceph-osd", "-f", "-i", "0")
        keys = f"--access-key={self._access}", f"--secret-key={self._secret}"
        self._run("radosgw-admin", "user", "create", "--uid=test", "--display-name=test", *keys)
        self._keep_running("radosgw", "-f", "-n", "client.rgw")
        until(self._answers, within=SECONDS, what="an answer of the S3 server")

    def _run(self, program: str, *arguments: str) -> None:
        command = [program, "-c", str(self._folder / "ceph.conf"), *arguments]
        try:
            subprocess.run(command, capture_output=True, check=True, timeout=SECONDS)
        except subprocess.TimeoutExpired:
            raise CannotStart(f"{program} took longer than {SECONDS} s") from None
        except subprocess.CalledProcessError as failed:
            text = failed.stderr.decode(errors="replace").strip().splitlines()[-1:]
            raise CannotStart(f"{program} failed: {' '.join(text)}") from None

    def _keep_running(self, program: str, *arguments: str) -> None:
        """Start a daemon that is killed when this process exits for any reason."""
        command = ["setpriv", "--pdeathsig", "SIGKILL", "--", program, *arguments]
        with (self._folder / f"{program}.out").open("wb") as output:
            daemon = subprocess.Popen(
                [*command, "-c", str(self._folder / "ceph.conf")],
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
            )
        self._daemons.append(daemon)

    def _answers(self) -> bool:
        """Return whether the gateway is ready: it answers 404 for a missing bucket."""
        asking = http.client.HTTPConnection("127.0.0.1", self._ports["gateway"], timeout=5)
        try:
            asking.request("GET", "/nothing-of-that-name")
            return asking.getresponse().status == http.HTTPStatus.NOT_FOUND
        except OSError:
            return False
        finally:
            asking.close()

    def _end(self) -> None:
        """Kill the daemons. Their data is in memory, so a clean shutdown is unnecessary."""
        for daemon in reversed(self._daemons):
            daemon.kill()
            daemon.wait()
