"""The bundled SeaweedFS: its open ports, volumes of earlier releases, and fsync behaviour."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

import httpx
import pytest

from deploy.local import debian
from deploy.local.paths import ROOT
from services.chassis.objects import StoreFailed, store_from
from tests.support.servers.seaweedfs import CONTAINER, SeaweedFS, listening

pytestmark = [pytest.mark.proof, pytest.mark.timeout(400)]
EARLIER_COMMAND = (
    *("server", "-dir=/data", "-ip=s3", "-ip.bind=0.0.0.0"),
    *("-s3", "-s3.config=/etc/seaweedfs/s3.json"),
)
FILES = {"sha256/small": b"plan", "sha256/multipart": bytes(range(256)) * 80_000}
TRACE = ("strace", "--follow-forks", "--decode-fds=path", "--trace=fsync,fdatasync,pwrite64,rename")
PUT = """
import sys
from services.chassis.objects import store_from
store_from(sys.argv[1]).put("plan", [b"x"])
"""


def test_other_containers_reach_only_the_s3_ports_and_need_the_key(tmp_path: Path) -> None:
    server = SeaweedFS(tmp_path)
    with server.running() as process:
        store_from(server.address).put("plan", [b"x"], 1)

        reachable = {port for host, port in listening(process.pid) if host != "127.0.0.1"}
        assert reachable == {server.ports["s3.port"], server.ports["s3.port.grpc"]}
        anonymous = httpx.get(f"http://{CONTAINER}:{server.ports['s3.port']}/portal/plan")
        assert anonymous.status_code == 403
        with pytest.raises(StoreFailed, match="OBJECT_STORE failed: denied"):
            store_from(server.address.replace("portal:", "portal:wrong")).get("plan")


def test_volume_of_an_earlier_release_opens_intact(tmp_path: Path) -> None:
    server = SeaweedFS(tmp_path)
    with server.running(EARLIER_COMMAND):
        for key, content in FILES.items():
            store_from(server.address).put(key, [content], len(content))

    with server.running():
        store = store_from(server.address, create=False)
        store.put("sha256/new", [b"new"], 3)
        found = {each.key: b"".join(store.get(each.key)) for each in store.walk()}

    assert found == FILES | {"sha256/new": b"new"}


def test_a_folder_syncs_the_file_and_its_directory_before_a_put_returns(tmp_path: Path) -> None:
    debian.install(debian.STRACE)
    command = [*TRACE, sys.executable, "-B", "-c", PUT, f"folder:{tmp_path}"]

    calls = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stderr

    folder = re.escape(str(tmp_path))
    assert re.search(rf"fsync\(\d+<{folder}/\.incoming/.*\nrename.*\nfsync\(\d+<{folder}>", calls)


def test_seaweedfs_acknowledges_a_put_without_syncing_it(tmp_path: Path) -> None:
    """This durability limit is in docs/reliability.md; a failure means that SeaweedFS fixed it."""
    debian.install(debian.STRACE)
    server, log = SeaweedFS(tmp_path), tmp_path / "calls.log"
    with server.running() as process:
        command = [*TRACE, f"--output={log}", f"--attach={process.pid}"]
        with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as trace:
            assert trace.stderr is not None
            assert "attached" in trace.stderr.readline()
            store_from(server.address).put("plan", [b"x" * 1_000_000], 1_000_000)
            trace.terminate()

    assert set(re.findall(r"(\w+)\(\d+<[^>]*/portal_\d+\.dat>", log.read_text())) == {"pwrite64"}
