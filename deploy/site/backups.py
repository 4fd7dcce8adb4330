"""`site backup`, `site copy-backups` and `site restore`."""

from __future__ import annotations

import hashlib
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

from deploy.backup.folder import RETENTION, Backup, Backups
from deploy.images.site_size import left_out
from deploy.images.trial import USER
from deploy.local.failure import CannotStart
from deploy.local.output import echo
from deploy.site import servers, starting
from deploy.site.compose import RUN, compose, run_tool
from deploy.site.folder import SiteFolder
from services.chassis.objects.folder import SUFFIX

_WHOLE = re.compile(r" (\d{4}-\d\d-\d\dT\d{6})/contents\.json$", re.M)
_ONLY_BACKUPS = ("--include=/objects/***", "--include=/????-??-??T??????/***", "--exclude=*")
_STORED_FILES = ("--include=/objects/", "--include=/objects/**/", f"--include=/objects/**{SUFFIX}")
_EXPECTED = ("objects", "????-??-??T??????", "lost+found", "[.@#]*")
"""What an unused destination may hold: an interrupted copy, and a disk's or NAS's own folders."""
_HASHED = "objects/sha256"
_REPLACED = ".replaced"
NO_COPY = "The backups are not copied off this host until you run `site copy-backups`."
_NAME_PARENT = " --from names the folder that holds the dated backups and `objects`."
_NOT_COPIED = "The backups could not be copied to"


def backup(site: SiteFolder, *arguments: str) -> None:
    """Take a backup, and copy the backups if the site has a destination. Record a failure."""
    if arguments not in ((), ("save",)):
        run_tool(site, *arguments)
        return
    if site.facts.get("awaits_restore"):
        raise CannotStart("The restore has not finished, so there is nothing to back up.")
    failure = "The last backup failed."
    try:
        if not site.backups.is_dir():
            advice = "Mount its disk, or run `site up` to create it."
            raise CannotStart(f"The backup folder {site.backups} is missing. {advice}")
        run_tool(site)
        site.remember(last_backup="".join(site.backup_names[-1:]))
        if destination := site.facts.get("copy_to"):
            failure = f"{_NOT_COPIED} {destination}."
            _copy_again(site, destination)
    except CannotStart, subprocess.CalledProcessError:
        site.backup_failure.write_text(failure)
        raise
    site.backup_failure.unlink(missing_ok=True)
    if site.facts.get("check_failed"):
        check(site, "")


def check(site: SiteFolder, name: str) -> None:
    """Check a backup. If the newest one fails, `watch` reports it until one passes.

    Afterwards, the intact stored files replace any that differ in the off-host copy.
    """
    _require_backup(site)
    is_newest = name in ("", site.backup_names[-1])
    try:
        run_tool(site, "check", *name.split())
    except subprocess.CalledProcessError:
        if is_newest:
            site.remember(check_failed=True)
        raise
    if is_newest:
        site.remember(check_failed=None)
    if (destination := site.facts.get("copy_to")) and _names_at(destination):
        skipped = (f"--exclude={each.name}" for each in _damaged_files(site))
        intact = (*skipped, "--include=/objects/", f"--include=/{_HASHED}/***", "--exclude=*")
        _rsync("--checksum", *intact, f"{site.backups}/", destination)
        echo(f"The stored files at {destination} now match these.")


def _require_backup(site: SiteFolder) -> None:
    if not site.backup_names:
        raise CannotStart(f"There is no backup in {site.backups}. Run `site backup` first.")


def _damaged_files(site: SiteFolder) -> Iterator[Path]:
    """Yield the stored files in this host's backups that do not have the hash in their name."""
    for path in site.backups.glob(f"{_HASHED}/*/*{SUFFIX}"):
        with path.open("rb") as file:
            if hashlib.file_digest(file, "sha256").hexdigest() + SUFFIX != path.name:
                yield path


def copy(site: SiteFolder, destination: str) -> None:
    """Copy the backups to a destination, and store it for every later backup."""
    destination = _folder(destination)
    _require_backup(site)
    own = site.backup_names
    _require_other_disk(site, destination)
    _rsync("--no-perms", "--exclude=*", f"{site.backups}/", destination)  # creates the folder
    there = _names_at(destination)
    if not there and (other := _other_content(destination)):
        raise CannotStart(f"{destination} also holds {other[0]}. Name an empty folder.")
    if there and destination != site.facts.get("copy_to") and set(there).isdisjoint(own):
        raise CannotStart(f"{destination} has backups of another site. Name an empty folder.")
    _update(site, destination, there)
    for path in _damaged_files(site):
        echo(f"{path} is damaged. Run `site check-backup`, which repairs it here and in the copy.")
    site.remember(copy_to=destination)
    if site.backup_failure.exists() and site.backup_failure.read_text().startswith(_NOT_COPIED):
        site.backup_failure.unlink()
    echo("Every later backup is copied there too. Renew your copy of the site folder.")


def _copy_again(site: SiteFolder, destination: str) -> None:
    _require_other_disk(site, destination)
    if not (there := _names_at(destination)):
        advice = "If the disk is new, run `site copy-backups` again."
        raise CannotStart(f"{destination} has no backups, so its disk is not mounted. {advice}")
    _update(site, destination, there)


def _require_other_disk(site: SiteFolder, destination: str) -> None:
    is_local = destination.startswith("/")
    if is_local and _device(Path(destination)) in (_device(site.backups), _device(site.root)):
        problem = f"{destination} is on the same disk as the backups or the site folder."
        raise CannotStart(f"{problem} Mount another disk there, or name another host.")


def _update(site: SiteFolder, destination: str, there: list[str]) -> None:
    """Add what the destination lacks, and delete what has expired.

    No file is overwritten, so that damage on this host does not reach the copy.
    """
    own, places = site.backup_names, ("--ignore-existing", f"{site.backups}/", destination)
    # The files go first, so that an interrupted copy leaves no backup without its files.
    _rsync("--include=/objects/***", "--exclude=*", *places)
    _rsync("--delay-updates", *(f"--include=/{name}/***" for name in own), "--exclude=*", *places)
    echo(f"Copied the backups to {destination}.")
    missing, oldest = set(there) - set(own), datetime.now(UTC) - RETENTION
    is_known = site.facts.get("mirrored_to") == destination
    is_needed = any(Backup(Path(name)).taken_at > oldest or not is_known for name in missing)
    if is_needed or not Backups(site.backups).has_every_file():
        echo("Some backups are missing or incomplete on this host, so nothing was deleted there.")
    else:
        expired = (f"--include=/{name}/***" for name in missing)
        _rsync("--delete", "--existing", *expired, *_STORED_FILES, "--exclude=*", *places)
        site.remember(mirrored_to=destination)


def adopt(site: SiteFolder, saved: Path) -> None:
    """Fill an empty site folder from a copy of the lost host's. Raises CannotStart."""
    if not all((saved / name).exists() for name in ("site.env", "secrets.json", "keys")):
        raise CannotStart(f"{saved} is not a copy of a site folder: it needs site.env and keys.")
    secrets = site.root / "secrets.json"
    if not site.file.exists():
        shutil.copytree(saved, site.root, dirs_exist_ok=True)
        site.backup_failure.unlink(missing_ok=True)
        site.remember(awaits_restore=True, mirrored_to=None, check_failed=None)
    elif not secrets.exists() or secrets.read_bytes() != (saved / secrets.name).read_bytes():
        raise CannotStart(f"{site.root} holds another site. Use an empty folder.")


def restore(
    site: SiteFolder,
    name: str,
    source: str | None,
    *,
    is_sure: bool,
    new_keys: bool,
    ignore_current: bool = False,
) -> None:
    """Replace the site's data by a backup, the newest by default, and start the site."""
    available = _names_at(source := _folder(source)) if source else site.backup_names
    if not (chosen := [each for each in available if name in ("", each)]):
        others = f" It has: {', '.join(available)}." if available else _NAME_PARENT
        raise CannotStart(f"{source or site.backups} has no backup {name}".strip() + f".{others}")
    is_older = Backup(Path(chosen[-1])).taken_at.timestamp() < site.facts.get("created", 0)
    if source and is_older and not new_keys:
        raise CannotStart(
            f"The backup is older than {site.root}, so it belongs to a site with other keys. "
            "Move this folder away, and name your copy of the old one with --site-copy. "
            "If that is lost, add --new-keys; authenticator apps then stop working."
        )
    if not (is_sure or site.facts.get("awaits_restore")):
        _confirm(chosen[-1])
    site.remember(set_up=None)  # the site folder may have been copied before the first start
    site.generate()
    site.schedule()
    if source and Path(source) != site.backups:
        _fetch(site, source, chosen[-1])
    for path in (site.backups, *site.backups.rglob("*")):
        os.chown(path, USER, USER, follow_symlinks=False)
    starting.build(site)
    compose(site, "stop")
    servers.make_room(site)
    compose(site, "up", "--detach", "--wait", "postgres", *({"s3"} - set(left_out(site.settings))))
    replaced = list(site.backups.rglob(f"*{_REPLACED}"))
    try:
        compose(site, *RUN, "backup", "restore", *["--ignore-current"] * ignore_current, chosen[-1])
    except subprocess.CalledProcessError:
        for path in replaced:
            path.replace(path.with_suffix(""))
        echo("The portal is stopped. Restore another backup or copy, or run `site up --force`.")
        raise
    for path in replaced:
        path.unlink()
    site.remember(last_backup="")
    starting.up(site, force=True)
    echo(f"Restored {chosen[-1]} and started the portal.")
    if not site.facts.get("copy_to"):
        echo(NO_COPY)


def _fetch(site: SiteFolder, source: str, name: str) -> None:
    """Copy what this host lacks, and the source's version of the named backup.

    A differing file is renamed, since only the restore can show which of the two is damaged.
    """
    for path in list(_damaged_files(site)):
        path.unlink()
    places = (source, f"{site.backups}/")
    _rsync("--ignore-existing", *_ONLY_BACKUPS, *places)
    chosen = (f"--exclude=/{_HASHED}", "--include=/objects/***", f"--include=/{name}/***")
    _rsync("--checksum", "--backup", f"--suffix={_REPLACED}", *chosen, "--exclude=*", *places)
    site.remember(mirrored_to=source)


def _confirm(name: str) -> None:
    question = f"Everything that was stored after {name} (UTC) will be lost."
    if not sys.stdin.isatty():
        raise CannotStart(f"{question} To restore it without a terminal, add --yes.")
    if input(f"{question} Type yes to restore it: ").strip().lower() != "yes":
        raise CannotStart("Cancelled; nothing was changed.")


def _device(path: Path) -> int:
    """Return the file system that holds the path, or would hold it."""
    return next(each for each in (path, *path.parents) if each.exists()).stat().st_dev


def _folder(place: str) -> str:
    """Return a local path or `USER@HOST:PATH` as rsync names a folder's content."""
    is_remote = ":" in place.partition("/")[0]
    return f"{(place if is_remote else str(Path(place).resolve())).rstrip('/')}/"


def _names_at(place: str) -> list[str]:
    """Return the complete backups in a folder, oldest first."""
    listed = _rsync("--list-only", "--exclude=/objects", "--exclude=/*/*/", place)
    return sorted(_WHOLE.findall(listed))


def _other_content(place: str) -> list[str]:
    listed = _rsync("--list-only", "--exclude=/*/*", *(f"--exclude=/{x}" for x in _EXPECTED), place)
    return [name for line in listed.splitlines() if (name := line.split(maxsplit=4)[-1]) != "."]


def _rsync(*arguments: str) -> str:
    if shutil.which("rsync") is None:
        raise CannotStart("rsync is missing. Install it on this host and on the other one.")
    command = ["rsync", "--recursive", "--times", "--perms", "--timeout=600", *arguments]
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout
