"""Programs from another Debian suite, unpacked into the cache folder and not installed."""

import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

from deploy.local.conda import cache_folder
from deploy.local.failure import CannotStart
from deploy.local.output import long_step

MIRROR = "http://deb.debian.org/debian"
KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"


def unpack(suite: str, *packages: str) -> Path:
    """Return a folder with the packages' files, without their dependencies. Raises CannotStart."""
    root = cache_folder() / "-".join((suite, *packages))
    if (root / ".complete").exists():
        return root
    with TemporaryDirectory() as made, long_step(f"Unpacking from Debian {suite}: {packages[0]}"):
        Path(made, "lists", "partial").mkdir(parents=True)
        Path(made, "sources.list").write_text(f"deb [signed-by={KEYRING}] {MIRROR} {suite} main\n")
        own = {
            "Etc::SourceList": f"{made}/sources.list",
            "Etc::SourceParts": f"{made}/lists/partial",
        }
        own |= {"State::Lists": f"{made}/lists", "Cache": made}
        apt = ["apt-get", *(f"--option=Dir::{name}={value}" for name, value in own.items())]
        Path(made).chmod(0o755)  # apt downloads as its own user
        _run(*apt, "update", cwd=made)
        _run(*apt, "download", *packages, cwd=made)
        root.mkdir(parents=True, exist_ok=True)
        for package in Path(made).glob("*.deb"):
            _run("dpkg", "--extract", str(package), str(root), cwd=made)
    (root / ".complete").touch()
    return root


def _run(*command: str, cwd: str) -> None:
    done = subprocess.run(command, cwd=cwd, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise CannotStart(f"{command[0]} failed: {done.stderr.strip()[-500:]}")
