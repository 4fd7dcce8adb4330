"""Docker Compose, run with a site's variables and override file."""

from __future__ import annotations

import os
import shutil
import subprocess

from deploy.images.site_size import OVERRIDE, is_small
from deploy.local.failure import CannotStart
from deploy.local.paths import ROOT
from deploy.site.folder import SiteFolder

DEPLOY = ROOT / "deploy"
RUN = ("run", "--rm", "-T")


def compose(site: SiteFolder, *command: str) -> None:
    """Run `docker compose` on the site. Raises CannotStart, CalledProcessError."""
    subprocess.run(_docker("compose", *command), cwd=DEPLOY, env=_environment(site), check=True)


def run_tool(site: SiteFolder, *arguments: str) -> None:
    """Run the backup tool. A plain `compose run` may recreate the database under the portal."""
    compose(site, "up", "--detach", "--wait", "--no-recreate", "postgres")
    compose(site, *RUN, "--no-deps", "backup", *arguments)


def docker_output(site: SiteFolder, *command: str) -> str | None:
    """Return what a `docker` command prints, or None if it fails or hangs. Raises CannotStart."""
    try:
        return subprocess.run(
            _docker(*command),
            cwd=DEPLOY,
            env=_environment(site),
            capture_output=True,
            text=True,
            timeout=120,
            check=True,
        ).stdout
    except subprocess.SubprocessError:
        return None


def _docker(*command: str) -> list[str]:
    if shutil.which("docker") is None:
        raise CannotStart("Docker is missing: https://docs.docker.com/engine/install/")
    return ["docker", *command]


def _environment(site: SiteFolder) -> dict[str, str]:
    environment = {**os.environ, "SITE": str(site.root), "BACKUPS": str(site.backups)}
    if is_small(site.settings):
        # Naming any file makes Compose ignore the operator's own override file.
        own = [each.name for each in DEPLOY.glob("compose.override.y*ml")]
        base, *rest = os.environ.get("COMPOSE_FILE", ":".join(["compose.yaml", *own])).split(":")
        environment["COMPOSE_FILE"] = ":".join([base, str(site.root / OVERRIDE), *rest])
    return environment
