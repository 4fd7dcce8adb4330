"""The Debian packages that each command needs. Standard library only."""

import ctypes.util
import os
import shutil
import subprocess
import sys
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from deploy.local import apt
from deploy.local.failure import CannotStart
from deploy.local.output import echo, long_step
from deploy.local.paths import ROOT
from deploy.local.server_files import (
    CLAMD,
    FONTS,
    HAPROXY,
    LIBREOFFICE,
    NFT,
    PATRONI,
    RABBITMQ_SERVER,
    postgres_contrib,
)


@dataclass(frozen=True)
class Package:
    """A Debian package, with a check for its files that works however they were installed."""

    name: str
    present: Callable[[], bool]


def _postgres() -> bool:
    try:
        return postgres_contrib()
    except FileNotFoundError:
        return False


def _program(name: str) -> Package:
    """Describe a package that installs a program of the same name."""
    return Package(name, lambda: shutil.which(name) is not None)


TO_RUN = (
    Package("postgresql", _postgres),
    Package("postgresql-contrib", _postgres),
    Package(
        "rabbitmq-server", lambda: RABBITMQ_SERVER.exists() and shutil.which("erl") is not None
    ),
    Package("clamav-daemon", CLAMD.exists),
    Package("libmagic1", lambda: ctypes.util.find_library("magic") is not None),
    Package("libheif1", lambda: ctypes.util.find_library("heif") is not None),
    Package("libseccomp2", lambda: ctypes.util.find_library("seccomp") is not None),
    Package("util-linux", lambda: shutil.which("setpriv") is not None),
)
CLUSTER = (
    Package("python3-etcd", Path("/usr/lib/python3/dist-packages/etcd").exists),
    Package("patroni", PATRONI.exists),
    Package("etcd-server", lambda: shutil.which("etcd") is not None),
    Package("haproxy", HAPROXY.exists),
    Package("nftables", NFT.exists),
)
"""The additional programs of the failover rehearsal."""
OFFICE = (
    Package("libreoffice-writer-nogui", (LIBREOFFICE / "libswlo.so").exists),
    Package("libreoffice-calc-nogui", (LIBREOFFICE / "libsclo.so").exists),
    Package("libreoffice-math-nogui", (LIBREOFFICE / "libsmlo.so").exists),
    Package("fonts-liberation2", lambda: any(FONTS.glob("liberation*"))),
    Package("fonts-crosextra-carlito", (FONTS / "crosextra").exists),
)
"""LibreOffice for previews of documents and spreadsheets, and fonts with Word's metrics."""
LETTER_FONTS = (
    Package("fonts-noto-core", (FONTS / "noto" / "NotoSansArabic-Regular.ttf").exists),
    Package("fonts-wqy-microhei", (FONTS / "wqy" / "wqy-microhei.ttc").exists),
    Package("fonts-symbola", (FONTS / "ancient-scripts" / "Symbola_hint.ttf").exists),
)
"""Fallback fonts for letters: most scripts; Chinese, Japanese and Korean; symbols and emoji."""
SYSTEM_PYTHON = (Package("python3-venv", lambda: any(Path("/usr/lib").glob("python3*/ensurepip"))),)
"""For the tests that run an earlier release."""
CHROMIUM = (_program("chromium-headless-shell"),)
"""Headless Chromium, which needs half the CPU time of the full browser."""
S3_SERVER = (
    Package("ceph-common", lambda: shutil.which("ceph") is not None),
    *map(_program, ("ceph-mon", "ceph-osd", "radosgw")),
)
"""Ceph, for the S3 object store tests. They are skipped if it is missing."""
FIREFOX = (_program("firefox-esr"),)
WEBKIT = (
    Package("webkit2gtk-driver", lambda: shutil.which("WebKitWebDriver") is not None),
    Package("xvfb", lambda: shutil.which("Xvfb") is not None),
)
"""FIREFOX and WEBKIT are needed by `make browsers`."""
PROMTOOL = (Package("prometheus", lambda: shutil.which("promtool") is not None),)
"""Prometheus's promtool, for the alarm rule tests. They are skipped if it is missing."""
PROXY = (_program("caddy"),)
"""Caddy, for the reverse proxy test. It is skipped if Caddy is missing."""
POSTFIX_MASTER, DOVECOT = Path("/usr/lib/postfix/sbin/master"), Path("/usr/sbin/dovecot")
MAIL_SERVERS = (
    Package("postfix", POSTFIX_MASTER.exists),
    Package("dovecot-imapd", Path("/usr/lib/dovecot/imap").exists),
)
"""For the tests against real mail servers; without them those are skipped."""
RSYNC = (_program("rsync"),)
"""For the tests of `site copy-backups`."""
GDAL = (Package("gdal-bin", lambda: shutil.which("ogrinfo") is not None),)
"""GDAL, for the test that opens an as-built package."""
STRACE = (_program("strace"),)
"""strace, for the test that checks that the file stores call fsync."""

CONTAINERS = tuple(map(_program, ("debootstrap", "iptables", "runc")))
"""Tools for building and testing the container images."""
KUBERNETES = (_program("conntrack"), Package("haproxy", HAPROXY.exists))
"""For kube-proxy, and the load balancer in front of the test cluster."""


def missing(packages: tuple[Package, ...]) -> list[str]:
    """Return the names of the packages that are not installed."""
    return [package.name for package in packages if not package.present()]


def ensure_for_system_tests() -> None:
    """Install a browser, GDAL, rsync, and the optional packages of `make up`."""
    _install_optional()
    install(CHROMIUM + GDAL + RSYNC)


def ensure_for_proofs() -> None:
    """Install the servers that the proofs run besides the portal's own."""
    _try_to_install(S3_SERVER, "tests against a real S3 server are skipped")
    # Postfix would replace another mail server.
    if POSTFIX_MASTER.exists() or not Path("/usr/sbin/sendmail").exists():
        _try_to_install(MAIL_SERVERS, "tests against real mail servers are skipped")
    _try_to_install(PROMTOOL, "tests of alarms are skipped")
    _try_to_install(PROXY, "the test of the proxy is skipped")


def install_optional_in_background(log: Path) -> None:
    """Install LibreOffice and the letter fonts while the portal is already in use.

    The installer has its own session, so it goes on after Ctrl-C.
    """
    if not missing(OFFICE + LETTER_FONTS):
        return
    if not _may_install():
        _install_optional()  # only prints what is missing
        return
    echo(f"Installing LibreOffice and fonts in the background (optional); see {log}")
    with log.open("ab") as output:
        subprocess.Popen(
            [sys.executable, "-m", __name__],
            cwd=ROOT,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            start_new_session=True,
        )


def _install_optional() -> None:
    _try_to_install(OFFICE, "text documents and spreadsheets have no preview")
    _try_to_install(LETTER_FONTS, "letters show a square for Arabic, Chinese and other scripts")


def _try_to_install(packages: tuple[Package, ...], until_then: str) -> None:
    try:
        install(packages)
    except CannotStart as problem:
        echo(f"Optional: {problem}\n  Until then {until_then}.")


def _may_install() -> bool:
    return os.geteuid() == 0 and shutil.which("apt-get") is not None


def install(packages: tuple[Package, ...]) -> None:
    """Install the missing packages. Without root, raises CannotStart with the command to run."""
    absent = missing(packages)
    if not absent:
        return
    command = f"apt-get update && apt-get install -y {' '.join(absent)}"
    if not _may_install():
        raise CannotStart(
            f"These Debian packages are missing: {', '.join(absent)}. As root: {command}"
        )
    with long_step(f"Installing from Debian: {', '.join(absent)}"):
        apt.install(absent)
    still = missing(packages)
    if still:
        raise CannotStart(
            f"Debian's packages were installed, but this is still missing: {', '.join(still)}."
        )


if __name__ == "__main__":
    _install_optional()
