"""Move a site to the major versions of PostgreSQL and RabbitMQ that compose.yaml names.

Each version has its own folder in the server's volume. The earlier one remains, for a rollback.
"""

from __future__ import annotations

import re

from deploy.images.build import compose as compose_file
from deploy.local.output import echo
from deploy.site.compose import RUN, compose, docker_output, run_tool
from deploy.site.folder import SiteFolder


def are_outdated(site: SiteFolder) -> bool:
    """Return whether the site's database container has an earlier major version."""
    present = docker_output(site, "compose", "ps", "--all", "--format={{.Image}}", "postgres")
    own, pinned = (
        re.findall(r"postgres:(\d{1,3})\b", image)
        for image in (present or "", compose_file()["services"]["postgres"]["image"])
    )
    return bool(own) and int(own[0]) < int(pinned[0])


def move(site: SiteFolder) -> None:
    """Move the data through a new backup, whose checksums are verified. Stop the services first.

    If it fails after the earlier server is gone, `site restore` finishes it.
    """
    echo("Moving the database and the broker to their new versions.")
    compose(site, "up", "--detach", "--wait", "--no-recreate", "rabbitmq")
    compose(site, "exec", "-T", "rabbitmq", "rabbitmqctl", "enable_feature_flag", "all")
    run_tool(site)
    site.remember(awaits_restore=True)
    make_room(site)
    compose(site, "up", "--detach", "--wait", "postgres")
    compose(site, *RUN, "--no-deps", "backup", "restore-databases", site.backup_names[-1])
    site.remember(awaits_restore=None)


def make_room(site: SiteFolder) -> None:
    """Create the new database's folder, which lets it start beside an earlier version's data.

    After a rollback, the folders of the last attempt are outdated, and are deleted.
    """
    shell = (*RUN, "--no-deps", "--entrypoint=sh")
    if are_outdated(site):
        compose(site, "stop", "postgres")
        compose(site, *shell, "postgres", "-c", 'rm -rf "$PGDATA"')
        compose(site, *shell, "rabbitmq", "-c", 'rm -rf "$RABBITMQ_MNESIA_BASE"')
    compose(site, *shell, "postgres", "-c", 'mkdir -p "$PGDATA"')
