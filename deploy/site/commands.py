"""The subcommands of `site`, which wrap Docker Compose."""

from __future__ import annotations

import argparse
import os
import re
import subprocess
import sys
import time
from pathlib import Path

from deploy.images.trial import USER
from deploy.local.export import INCOMPLETE, create_empty
from deploy.local.failure import CannotStart
from deploy.local.output import echo
from deploy.local.paths import version
from deploy.site import backups, starting
from deploy.site.compose import RUN, compose, run_tool
from deploy.site.folder import DEFAULT_BACKUPS, DEFAULT_CRON_FILE, SiteFolder
from deploy.site.instructions import instructions
from deploy.site.questions import QUESTIONS, ask
from deploy.site.watch import watch

WRAPPED = {
    "doctor": ("check the servers and providers", ("run", "--rm", "doctor")),
    "set-up": ("change or add a utility, or invite an administrator", starting.SET_UP),
    "compose": ("run any `docker compose` command on the site", ()),
}
"""Commands that pass their arguments on: the help text, and the start of the Compose command."""


def arguments() -> argparse.ArgumentParser:
    """Build the command-line parser."""
    parser = argparse.ArgumentParser(prog="entreprenorportalen site", allow_abbrev=False)
    default = os.environ.get("SITE") or "/etc/entreprenorportalen"
    parser.add_argument("--folder", type=Path, default=default, help=f"default: {default}")
    command = parser.add_subparsers(dest="command", required=True, metavar="COMMAND").add_parser
    variables = " ".join(f"{x.source}: {x.prompt}." for x in QUESTIONS if x.is_secret)
    init = command("init", help="create the site", epilog=f"Environment. {variables}")
    for question in QUESTIONS:
        if not question.is_secret:
            init.add_argument(question.source, help=question.prompt)
    add = init.add_argument
    add("--size", choices=("small", "large"), help="small (the default) fits a host with 4 GB")
    add("--sms-sender", type=_sender, help="the name on SMS from Sveve")
    add("--set", action="append", default=[], metavar="KEY=VALUE", help="any key of site.env")
    add = command("up", help="start the site, or apply a change to site.env").add_argument
    add("--force", action="store_true", help="start although a restore has failed")
    command("upgrade", help="take a backup, pull the newest release and start it")
    command("update", help="fetch security updates for the images, and start them")
    command("backup", help="take a backup now")
    add = command("copy-backups", help="copy every backup off the host").add_argument
    add("destination", help="a folder, or USER@HOST:FOLDER")
    add = command("check-backup", help="check that a backup can be restored").add_argument
    add("name", nargs="?", default="", type=_name, help="default: the newest")
    restore = command("restore", help="restore a backup, on this host or a new one")
    add = restore.add_argument
    add("name", nargs="?", default="", type=_name, help="default: the newest")
    add("--from", dest="source", help="a copy of the backups: a folder, or USER@HOST:FOLDER")
    add("--site-copy", type=Path, help="on a new host, your copy of the site folder")
    add("--new-keys", action="store_true", help="restore without the lost site's folder")
    add("--ignore-current", action="store_true", help="trust nothing newer, as after a break-in")
    add("--yes", action="store_true", help="do not ask before replacing the data")
    for add in (init.add_argument, restore.add_argument):
        add("--backups", type=Path, help=f"backup folder (default: {DEFAULT_BACKUPS})")
        add("--cron-file", type=Path, help=f"default: {DEFAULT_CRON_FILE}")
    add = command("export", help="write a utility's data in open formats").add_argument
    add("target", type=Path, metavar="folder", help="a new or empty folder")
    add("--utility", help="default: UTILITY in site.env")
    add = command("watch", help="check backups, disks and processes, and mail alarms").add_argument
    add("--test-mail", action="store_true", help="only send a test mail")
    for name, (purpose, _) in WRAPPED.items():
        command(name, help=purpose, add_help=False)
    return parser


def _name(text: str) -> str:
    return Path(text).name


def _sender(text: str) -> str:
    if not re.fullmatch("[A-Za-z0-9]{3,11}", text):
        raise argparse.ArgumentTypeError("use 3 to 11 letters from A to Z, or digits")
    return text


def init(site: SiteFolder, chosen: argparse.Namespace) -> None:
    """Create the site, or keep an existing `site.env`, and print what to enter elsewhere."""
    answers = [vars(chosen).get(each.name) for each in QUESTIONS]
    if not site.file.exists():
        _create(site, chosen)
    elif any((*answers, *chosen.set, chosen.size, chosen.sms_sender)):
        raise CannotStart(f"{site.file} exists. Edit it, and run `site up`.")
    _remember_places(site, chosen)
    site.generate()
    site.schedule()
    echo(f"{site.root} holds the settings and secrets. Keep a copy, separate from the backups.")
    echo(f"cron saves a backup to {site.backups} nightly; `site copy-backups` copies them away.\n")
    echo("\n".join(instructions(site.settings)))
    echo("\nNext: ./entreprenorportalen site up")


def _create(site: SiteFolder, chosen: argparse.Namespace) -> None:
    """Write `site.env`. If it is refused, it remains only where its answers were typed."""
    more = dict(each.partition("=")[::2] for each in chosen.set)
    if broken := [name for name, value in more.items() if not value.isprintable()]:
        raise CannotStart(f"{', '.join(broken)} must be on one line.")
    options = {"size": chosen.size or "small", "sms_sender": chosen.sms_sender or ""}
    site.create(ask(vars(chosen)) | options, more)
    site.remember(release=version(), created=int(time.time()))
    try:
        site.generate()
    except CannotStart as error:
        if not sys.stdin.isatty():
            site.file.unlink()
            raise
        _remember_places(site, chosen)
        advice = f"Your answers are in {site.file}. Correct it, and run `site init` alone."
        raise CannotStart(f"{error} {advice}") from None


def _remember_places(site: SiteFolder, chosen: argparse.Namespace) -> None:
    cron_file = chosen.cron_file or Path(site.facts.get("cron_file", DEFAULT_CRON_FILE))
    folder = chosen.backups or site.backups
    site.remember(backups=str(folder.resolve()), cron_file=str(cron_file.resolve()))


def export(site: SiteFolder, target: Path, utility: str | None) -> None:
    """Write the journal for an archive, and then everything else. See docs/leaving.md."""
    if ":" in str(target.resolve()):
        raise CannotStart(f"Docker cannot use {target}. Name a local folder without a colon.")
    create_empty(target)
    os.chown(target, USER, USER)
    run = (*RUN, "--no-deps", f"--volume={target.resolve()}:/export")
    chosen = f"--utility={utility or site.settings['UTILITY']}"
    journal = ("python", "-m", "services.documents.export_archive", "/export/archive")
    try:
        compose(site, *run, "documents", *journal, chosen)
    finally:  # one damaged file must not hold back the rest
        compose(site, *run, "export", "/export", chosen)


def run(site: SiteFolder, chosen: argparse.Namespace, rest: list[str]) -> int:
    """Run a subcommand on an existing site, and return its exit status."""
    match chosen.command:
        case "up":
            with site.locked():
                starting.up(site, force=chosen.force)
        case "update":
            with site.locked():
                starting.update(site)
        case "upgrade":
            run_tool(site)
            starting.upgrade(site)
        case "backup":
            backups.backup(site, *rest)
        case "copy-backups":
            backups.copy(site, chosen.destination)
        case "check-backup":
            backups.check(site, chosen.name)
        case "restore":
            _remember_places(site, chosen)
            with site.locked():
                backups.restore(
                    site,
                    chosen.name,
                    chosen.source,
                    is_sure=chosen.yes,
                    new_keys=chosen.new_keys,
                    ignore_current=chosen.ignore_current,
                )
        case "export":
            export(site, chosen.target, chosen.utility)
        case "watch":
            return watch(site, test_mail=chosen.test_mail)
        case name:
            compose(site, *WRAPPED[name][1], *rest)
    return 0


def main(argv: list[str]) -> int:
    """Run a subcommand and return its exit status. Raises CannotStart."""
    parser = arguments()
    chosen, rest = parser.parse_known_args(argv)
    if rest and chosen.command not in (*WRAPPED, "backup"):
        parser.error(f"unknown: {' '.join(rest)}")
    site = SiteFolder(chosen.folder.resolve())
    try:
        if chosen.command == "restore" and chosen.site_copy:
            backups.adopt(site, chosen.site_copy)
        site.upgrade_settings()
        if chosen.command == "init":
            init(site, chosen)
            return 0
        if not site.file.exists():
            advice = "Add --site-copy." if chosen.command == "restore" else "Run `site init` first."
            raise CannotStart(f"{site.file} does not exist. {advice}")
        return run(site, chosen, rest)
    except subprocess.CalledProcessError as error:
        if chosen.command in ("backup", "export") and site.facts.get("set_up"):
            echo("The site has no data yet. Run `site up` first.")
        elif chosen.command == "export":
            echo(INCOMPLETE)
        return error.returncode
    except PermissionError as error:
        raise CannotStart(f"No access to {error.filename}. Run the command as root.") from None
    except OSError as error:
        raise CannotStart(str(error)) from None
    except KeyboardInterrupt:
        raise CannotStart("Interrupted. To finish, run the same command again.") from None
    except EOFError:
        raise CannotStart("Cancelled; nothing was written.") from None
