"""Installing Debian packages, with the real apt and dpkg in a temporary root."""

from __future__ import annotations

import fcntl
import os
import shutil
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from hashlib import sha256

import pytest

from deploy.local import apt
from deploy.local.failure import CannotStart
from deploy.local.paths import ROOT
from tests.support.waiting import until

pytestmark = pytest.mark.skipif(not shutil.which("apt-get"), reason="needs Debian's apt")

WANTS, POLICY = "etc/systemd/system/multi-user.target.wants", "usr/sbin/policy-rc.d"
FOLDERS = (
    *(WANTS, "etc/rc2.d", "etc/apt/apt.conf.d", "etc/apt/preferences.d", "usr/sbin", "run", "pool"),
    *("var/lib/dpkg", "var/lib/apt/lists/partial", "var/cache/apt/archives/partial", "var/log/apt"),
)
POSTINST = f"""#!/bin/sh
cd "$DPKG_ROOT"
ln -s /lib/systemd/system/broker.service {WANTS}/
ln -s ../init.d/broker etc/rc2.d/S01broker
{POLICY} broker start || echo $? > refused
touch configuring
while [ -e pause ]; do sleep 0.02; done
"""


@pytest.fixture
def system(tmp_path, monkeypatch):
    """An empty Debian system whose only source has `server`, which depends on `broker`."""
    root = tmp_path / "root"
    for folder in FOLDERS:
        (root / folder).mkdir(parents=True)
    (root / "var/lib/dpkg/status").touch()
    files = {"lib/systemd/system/broker.service": "", "etc/init.d/broker": ""}
    index = build(root, "broker", "", files | {"DEBIAN/postinst": POSTINST})
    index += build(root, "server", "Depends: broker\n", {})
    (root / "pool/Packages").write_text(index)
    (root / "etc/apt/sources.list").write_text(f"deb [trusted=yes] file:{root}/pool ./\n")
    (root / "apt.conf").write_text(
        f'Dir "{root}"; DPkg::Options {{ "--root={root}"; "--log=/dev/null"; }};\n'
        'APT::Sandbox::User "root";\n'
    )
    monkeypatch.setenv("APT_CONFIG", str(root / "apt.conf"))
    monkeypatch.setenv("DPKG_ROOT", str(root))
    monkeypatch.setenv("DPKG_FORCE", "not-root,script-chrootless")
    yield root
    (root / "pause").unlink(missing_ok=True)


def build(root, name, depends, files):
    """Build a package in the pool, and return its entry in the index."""
    control = f"Package: {name}\nVersion: 1\nArchitecture: all\nMaintainer: x\nDescription: x\n"
    for path, text in {"DEBIAN/control": control + depends, **files}.items():
        file = root.parent / name / path
        file.parent.mkdir(0o755, parents=True, exist_ok=True)
        file.write_text(text)
        file.chmod(0o755)
    package = root / "pool" / f"{name}.deb"
    subprocess.run(["dpkg-deb", "-Znone", "-b", root.parent / name, package], check=True)
    content = package.read_bytes()
    place = f"Filename: {name}.deb\nSize: {len(content)}\nSHA256: {sha256(content).hexdigest()}\n"
    return f"{control}{depends}{place}\n"


def links(system):
    return sorted(link.name for each in (WANTS, "etc/rc2.d") for link in (system / each).iterdir())


def test_only_our_services_are_kept_from_starting_now_and_at_boot(system):
    (system / "pause").touch()
    with ThreadPoolExecutor() as pool:
        installing = pool.submit(apt.install, ["server"])
        try:
            until((system / "configuring").exists)
            (system / WANTS / "agent.service").symlink_to("/lib/systemd/system/agent.service")
            (system / "etc/rc2.d/S01agent").symlink_to("../init.d/agent")
            others = [
                subprocess.run([system / POLICY, "agent", action], check=False).returncode
                for action in ("restart", "(restart)")
            ]
        finally:
            (system / "pause").unlink()
        installing.result()

    assert (system / "refused").read_text() == "101\n"
    assert links(system) == ["K01broker", "S01agent", "agent.service"]
    assert others == [0, 101]
    assert not (system / POLICY).exists()


@pytest.mark.parametrize(
    "lock", ["var/lib/apt/lists/lock", "var/lib/dpkg/lock-frontend", "var/cache/apt/archives/lock"]
)
def test_installing_waits_for_another_apt_process(system, lock, monkeypatch):
    refusals = system / "refusals"
    wrapper = system / "usr/sbin/apt-get"
    wrapper.write_text(f'#!/bin/sh\n/usr/bin/apt-get "$@" || {{ touch {refusals}; exit 100; }}\n')
    wrapper.chmod(0o755)
    monkeypatch.setenv("PATH", str(wrapper.parent), prepend=os.pathsep)
    with ThreadPoolExecutor() as pool:
        with (system / lock).open("w") as held:
            fcntl.lockf(held, fcntl.LOCK_EX)
            installing = pool.submit(apt.install, ["server"])
            until(refusals.exists)
        installing.result()

    assert links(system) == ["K01broker"]


def test_the_installation_finishes_after_a_hang_up(system):
    (system / "pause").touch()
    install = "from deploy.local import apt; apt.install(['server'])"
    command = ["env", "--default-signal=HUP", sys.executable, "-c", install]  # nohup ignores it
    with subprocess.Popen(command, cwd=ROOT, start_new_session=True) as terminal:
        until((system / "configuring").exists)
        os.killpg(terminal.pid, signal.SIGHUP)
    (system / "pause").unlink()

    until(lambda: links(system) == ["K01broker"])
    assert not (system / POLICY).exists()


@pytest.mark.parametrize(("text", "stays"), [(apt.POLICY, False), ("#!/bin/sh\nexit 101\n", True)])
def test_an_existing_policy_is_removed_only_if_it_is_ours(system, text, stays):
    (system / POLICY).write_text(text)
    (system / POLICY).chmod(0o755)

    apt.install(["server"])

    assert [file.read_text() for file in system.glob(POLICY)] == [text] * stays


def test_a_failure_gives_apts_reason(system):
    with pytest.raises(CannotStart, match="install failed: E: Unable to locate package absent"):
        apt.install(["absent"])
    assert not (system / POLICY).exists()
