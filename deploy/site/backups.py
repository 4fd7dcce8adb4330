"""`site backup`, `site copy-backups` and `site restore`."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path

from deploy.backup.folder import RETENTION, Backup
from deploy.images.site_size import left_out
from deploy.images.trial import USER
from deploy.local.failure import CannotStart
from deploy.local.output import echo
from deploy.site import starting
from deploy.site.compose import RUN, compose
from deploy.site.folder import SiteFolder

_WHOLE = re.compile(r" (\d{4}-\d\d-\d\dT\d{6})/contents\.json$", re.M)
_ONLY_BACKUPS = ("--include=/objects/***", "--include=/????-??-??T??????/***", "--exclude=*")


def backup(site: SiteFolder, *arguments: str) -> None:
    """Take a backup, and copy the backups if the site has a destination. Record a failure."""
    if arguments not in ((), ("save",)):
        compose(site, *RUN, "backup", *arguments)
        return
    if site.facts.get("awaits_restore"):
        raise CannotStart("The restore has not finished, so there is nothing to back up.")
    failure = "The last backup failed."
    try:
        compose(site, *RUN, "backup")
        if destination := site.facts.get("copy_to"):
            failure = f"The backups could not be copied to {destination}."
            copy(site, destination)
    except (CannotStart, subprocess.CalledProcessError):
        site.backup_failure.write_text(failure)
        raise
    site.backup_failure.unlink(missing_ok=True)


def copy(site: SiteFolder, destination: str) -> None:
    """Copy the backups with rsync, and store the destination for every later backup.

    Expired backups are deleted there, unless it has something that this host should have too.
    """
    own, destination = set(site.backup_names), _folder(destination)
    if not own:
        raise CannotStart(f"There is no backup in {site.backups}. Run `site backup` first.")
    # The files go first, so that an interrupted copy leaves no backup without its files.
    _rsync("--include=/objects/***", "--exclude=*", f"{site.backups}/", destination)
    _rsync("--delay-updates", *_ONLY_BACKUPS, f"{site.backups}/", destination)
    site.remember(copy_to=destination)
    missing, oldest = set(_names_at(destination)) - own, datetime.now(UTC) - RETENTION
    is_known = site.facts.get("mirrored_to") == destination
    if any(Backup(Path(name)).taken_at > oldest or not is_known for name in missing):
        echo(f"{destination} has backups that this host lacks, so nothing was deleted there.")
    else:
        _rsync("--delete", *_ONLY_BACKUPS, f"{site.backups}/", destination)
        site.remember(mirrored_to=destination)
    echo(f"Copied the backups to {destination}. Every later backup is copied there too.")


def adopt(site: SiteFolder, saved: Path) -> None:
    """Fill an empty site folder from a copy of the lost host's. Raises CannotStart."""
    if not all((saved / name).exists() for name in ("site.env", "secrets.json", "keys")):
        raise CannotStart(f"{saved} is not a copy of a site folder: it needs site.env and keys.")
    secrets = site.root / "secrets.json"
    if not site.file.exists():
        shutil.copytree(saved, site.root, dirs_exist_ok=True)
        site.backup_failure.unlink(missing_ok=True)
        site.remember(awaits_restore=True, mirrored_to=None)
    elif not secrets.exists() or secrets.read_bytes() != (saved / secrets.name).read_bytes():
        raise CannotStart(f"{site.root} holds another site. Use an empty folder.")


def restore(site: SiteFolder, name: str, source: str | None, *, is_sure: bool) -> None:
    """Replace the site's data by a backup, the newest by default, and start the site."""
    available = _names_at(source := _folder(source)) if source else site.backup_names
    if not (chosen := [each for each in available if name in ("", each)]):
        others = f" It has: {', '.join(available)}." if available else ""
        raise CannotStart(f"{source or site.backups} has no backup {name}".strip() + f".{others}")
    if not (is_sure or site.facts.get("awaits_restore")):
        _confirm(chosen[-1])
    site.remember(set_up=None)  # the site folder may have been copied before the first start
    site.generate()
    site.schedule()
    if source and Path(source) != site.backups:
        _rsync(*_ONLY_BACKUPS, source, f"{site.backups}/")
        site.remember(mirrored_to=source)
    for path in (site.backups, *site.backups.rglob("*")):
        os.chown(path, USER, USER, follow_symlinks=False)
    starting.build(site)
    compose(site, "stop")
    servers = ["postgres", *({"s3"} - set(left_out(site.settings)))]
    compose(site, "up", "--detach", "--wait", *servers)
    try:
        compose(site, *RUN, "backup", "restore", chosen[-1])
    except subprocess.CalledProcessError:
        echo("The portal is stopped. Restore another backup, or run `site up --force`.")
        raise
    starting.up(site, force=True)
    if not site.facts.get("copy_to"):
        echo("The backups are not copied off this host until you run `site copy-backups`.")


def _confirm(name: str) -> None:
    question = f"Everything that was stored after {name} (UTC) will be lost."
    if not sys.stdin.isatty():
        raise CannotStart(f"{question} To restore it without a terminal, add --yes.")
    if input(f"{question} Type yes to restore it: ").strip().lower() != "yes":
        raise CannotStart("Cancelled; nothing was changed.")


def _folder(place: str) -> str:
    """Return a local path or `USER@HOST:PATH` as rsync names a folder's content."""
    is_remote = ":" in place.partition("/")[0]
    return f"{(place if is_remote else str(Path(place).resolve())).rstrip('/')}/"


def _names_at(place: str) -> list[str]:
    """Return the complete backups in a folder, oldest first."""
    listed = _rsync("--list-only", "--exclude=/objects", "--exclude=/*/*/", place)
    return sorted(_WHOLE.findall(listed))


def _rsync(*arguments: str) -> str:
    if shutil.which("rsync") is None:
        raise CannotStart("rsync is missing. Install it on this host and on the other one.")
    command = ["rsync", "--recursive", "--times", "--perms", "--timeout=600", *arguments]
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout
