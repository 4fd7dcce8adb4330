"""The `site` commands of docs/deployment.md work as written.

They run on Debian's podman without network access, so there is no registry, and the proxy gets no
certificate.
"""

from __future__ import annotations

import json
import os
import shlex
import shutil
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
import trustme

from deploy.images.build import image, podman, targets
from deploy.images.engine import compose_engine
from deploy.images.site_files import compose_services
from deploy.images.stand_ins import build_stand_ins
from deploy.local import debian
from deploy.local.paths import ROOT
from tests.proofs import compose_site
from tests.proofs.test_documented_commands import SITE, folder
from tests.proofs.typed import Typed, commands
from tests.releases import source
from tests.support.waiting import until

pytestmark = [
    pytest.mark.timeout(3600),
    pytest.mark.skipif("CONTAINERS" not in os.environ, reason="`make images` tries it"),
]
AUTHORITY = trustme.CA()
OTHER_DISK = "/dev/shm"  # noqa: S108 - a file system of its own
SIGNATURES_MB, HOST_MB = 1300, 600
"""Allowances for ClamAV's official signatures, and for the kernel and Docker."""


@contextmanager
def engine(without=()):
    """Yield a folder, and the environment of a host whose site is in it.

    Once a container names one limit, podman raises the others, which a sandbox may forbid.
    """
    debian.install(debian.COMPOSE + debian.RSYNC)
    build_stand_ins()
    with folder() as place, compose_engine(place) as environment:
        own = {"ulimits": {"nproc": 4000, "nofile": {"soft": 16384, "hard": 16384}}}
        limits = {name: own for name in compose_services() if name not in without}
        (place / "limits.json").write_text(json.dumps({"services": limits}))
        environment |= {
            "SITE": f"{place}/site",
            "COMPOSE_FILE": f"compose.yaml:{place}/limits.json",
        }
        try:
            yield place, environment
        except BaseException as failure:
            for report in (["ps", "--all"], ["logs", "--tail=40"]):
                failure.add_note(compose(environment, *report).stdout)
            raise
        finally:
            remove_everything(environment)


def answers(place):
    places = (f"--backups={place}/backups", f"--cron-file={place}/cron")
    return [*compose_site.answers(AUTHORITY), *places]


def compose(environment, *arguments):
    command = ["docker", "compose", *arguments]
    return subprocess.run(
        command, cwd=ROOT / "deploy", env=environment, check=False, capture_output=True, text=True
    )


def remove_everything(environment):
    compose(environment, "--profile", "tools", "down", "--volumes", "--timeout", "20")


def is_ready(environment):
    """Return whether the cases service tells the gateway's container so. Print why not."""
    ask = "from urllib.request import urlopen; print(urlopen('http://cases:9090/readyz', None, 10))"
    probe = compose(environment, "exec", "gateway", "python", "-c", ask)
    sys.stderr.writelines(probe.stderr.splitlines(keepends=True)[-1:])
    return bool(probe.stdout)


def memory_mb(environment):
    """Return the proportional set size of each running container's processes."""
    sizes = {}
    for container in compose(environment, "ps", "--quiet").stdout.split():
        pids = podman("top", container, "hpid").split()[1:]
        rollups = (Path(f"/proc/{pid}/smaps_rollup").read_text() for pid in pids)
        sizes[container] = sum(int(x.split("\nPss:")[1].split()[0]) for x in rollups) * 1024 / 1e6
    return sizes


def test_a_small_site_decides_a_case_and_is_restored_on_a_new_host():
    with engine() as (place, environment), TemporaryDirectory(dir=OTHER_DISK) as other_disk:
        (place / "old" / "2019-1234").mkdir(parents=True)
        own = {
            "site init": f"site init {shlex.join(answers(place))}",
            "/old/files": f"{place}/old",
            "backup@nas.nordvik.no:portal": f"{other_disk}/nas",
            "/mnt/usb/entreprenorportalen": f"{place}/usb",
        }
        typed = Typed(environment, own)
        assert "ansatt.va.nordvik.test" in typed.run(f"{SITE} init")
        shutil.copytree(place / "site", place / "usb")
        with compose_site.mail_server(environment, AUTHORITY) as inbox:
            invitation = typed.run(f"{SITE} up").split()[-1]
            own["VA-2026-000001"] = compose_site.run_main_job(environment, inbox, invitation)
            assert "ok        Databases" in typed.request(f"{SITE} doctor")[1]
            assert "No problems" in typed.run(f"{SITE} watch")
            typed.run(f"{SITE} watch --test-mail")
            memory = memory_mb(environment)
            compose(environment, "stop", "cases")
            assert typed.request(f"{SITE} watch")[0] == 1
            assert "cases is not running" in inbox.to(compose_site.ADMINISTRATOR)[-1]
            compose(environment, "start", "cases")
        print(f"\n{len(memory)} containers use {sum(memory.values()):.0f} MB")  # noqa: T201 - the manual's figure
        assert len(memory) <= 12
        assert sum(memory.values()) + SIGNATURES_MB + HOST_MB < 4000
        typed.own |= own
        assert "https://ansatt." in typed.run(f"{SITE} set-up")
        assert compose(environment, "exec", "proxy", "grep", "^fd", "/proc/net/if_inet6").stdout
        page = ("exec", "proxy", "grep", "-rl", "+4755500098", "/srv/lifeline/outage")
        until(lambda: compose(environment, *page).stdout, within=120, what="the error page")
        assert "no such case" in typed.run(f"{SITE} compose run --rm --no-deps -v")
        export = [ROOT / "entreprenorportalen", "site", "export", place / "export"]
        subprocess.run(export, env=environment, check=True)
        assert own["VA-2026-000001"] in (place / "export" / "cases.jsonl").read_text()
        assert "Saved" in typed.run(f"{SITE} backup")
        damaged = next((place / "backups/objects/sha256").glob("*/*"))
        damaged.write_bytes(b"x" * damaged.stat().st_size)
        checked = typed.run(f"{SITE} check-backup")
        assert "0 differences" in checked
        assert "copied again" in checked
        typed.run(f"{SITE} copy-backups")
        next((place / "backups").glob("*/cases.dump")).write_bytes(b"cut off")
        assert typed.request(f"{SITE} check-backup")[0] == 1
        assert "add --yes" in typed.request(f"{SITE} restore")[1]

        remove_everything(environment)
        for lost in ("site", "backups"):
            shutil.rmtree(place / lost)
        restored = typed.run(f"{SITE} restore --from")
        assert "0 differences" in restored
        assert "invitasjon" not in restored
        traced = typed.run(f"{SITE} compose run --rm --no-deps follow")
        assert "decided_alone" in traced
        assert "Recreate" not in traced
        until(lambda: is_ready(environment), within=120, what="the restored portal")
    assert {x for x in commands() if x.startswith(SITE)} - typed.tried == {f"{SITE} upgrade"}


def test_a_site_of_the_last_release_upgrades():
    """The release's own `upgrade` runs, with a `git pull` that unpacks this checkout."""
    for target in targets():
        podman("tag", image(target), f"{image(target)}:new")
    retag = "; ".join(f"podman tag {image(x)}:new {image(x)}" for x in targets())
    try:
        with engine(without=["export"]) as (place, environment):
            clone = source.runnable(source.RELEASES[-1], place / "clone")
            build = "from deploy.images.build import *; build(Path('var'))"
            subprocess.run([clone / ".venv/bin/python", "-c", build], cwd=clone, check=True)
            tracked = f"cd {ROOT} && /usr/bin/git ls-files | tar -cT - | tar -xC {clone}"
            pull = f"rm -r {clone}/services {clone}/gateway {clone}/deploy; {tracked}"
            (place / "git").write_text(f'#!/bin/sh\ncase "$*" in *pull*) {pull};; esac\n')
            (place / "git").chmod(0o755)
            environment["ON_BUILD"] = retag

            def site(*arguments):
                command = [clone / "entreprenorportalen", "site", *arguments]
                return subprocess.check_output(command, env=environment, cwd=clone, text=True)

            site("init", *answers(place))
            with compose_site.mail_server(environment, AUTHORITY) as inbox:
                number = compose_site.run_main_job(environment, inbox, site("up").split()[-1])
            upgraded = site("upgrade")
            assert "Saved" in upgraded
            assert "When upgrading to 0.6" in upgraded
            new_code = "import services.chassis.confinement; print(1)"
            ask = ("exec", "cases", "python", "-c", new_code)
            assert compose(environment, *ask).stdout
            assert "decided_alone" in site("compose", "run", "--rm", "follow", number)
            assert {"grafana", "lifeline", "s3"} <= {*site("compose", "ps", "--services").split()}
    finally:
        subprocess.run(["sh", "-c", retag], check=True)
