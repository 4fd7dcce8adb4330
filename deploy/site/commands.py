"""The subcommands of `site`, which wrap Docker Compose."""

from __future__ import annotations

import argparse
import os
import shutil
import subprocess
from pathlib import Path

from deploy.images.site_settings import read_site
from deploy.local.failure import CannotStart
from deploy.local.output import echo
from deploy.local.paths import ROOT
from deploy.site.folder import COMMAND, DEFAULT_BACKUPS, SiteFolder
from deploy.site.instructions import instructions
from deploy.site.questions import QUESTIONS, ask

SET_UP = ("exec", "-T", "identity", "python", "-m", "services.identity.set_up")
WRAPPED = {
    "doctor": ("check the servers and providers", ("run", "--rm", "doctor")),
    "backup": ("take a backup now", ("run", "--rm", "-T", "backup")),
    "set-up": ("change or add a utility, or invite an administrator", SET_UP),
    "compose": ("run any `docker compose` command on the site", ()),
}
"""Commands that pass their arguments on: the help text, and the start of the Compose command."""


def arguments() -> argparse.ArgumentParser:
    """Build the command-line parser."""
    parser = argparse.ArgumentParser(prog="entreprenorportalen site", allow_abbrev=False)
    default = os.environ.get("SITE") or "/etc/entreprenorportalen"
    parser.add_argument("--folder", type=Path, default=default, help=f"default: {default}")
    commands = parser.add_subparsers(dest="command", required=True, metavar="COMMAND")
    variables = " ".join(f"{x.source}: {x.prompt}." for x in QUESTIONS if x.is_secret)
    add = commands.add_parser(
        "init", help="create the site", epilog=f"Environment. {variables}"
    ).add_argument
    for question in QUESTIONS:
        if not question.is_secret:
            add(question.source, help=question.prompt)
    add("--set", action="append", default=[], metavar="KEY=VALUE", help="any key of site.env")
    add("--backups", type=Path, help=f"backup folder (default: {DEFAULT_BACKUPS})")
    add(
        "--cron-file",
        type=Path,
        default="/etc/cron.d/entreprenorportalen",
        help="default: %(default)s",
    )
    commands.add_parser("up", help="build and start the site, or apply a change to site.env")
    commands.add_parser("upgrade", help="take a backup, pull the newest release and start it")
    for name, (purpose, _) in WRAPPED.items():
        commands.add_parser(name, help=purpose, add_help=False)
    return parser


def init(site: SiteFolder, chosen: argparse.Namespace) -> None:
    """Create the site, or keep an existing `site.env`, and print what to enter elsewhere."""
    if not site.file.exists():
        site.create(ask(vars(chosen)), dict(each.partition("=")[::2] for each in chosen.set))
    elif chosen.set or any(vars(chosen).get(each.name) for each in QUESTIONS):
        raise CannotStart(f"{site.file} exists. Edit it, and run `site up`.")
    else:
        site.generate()
    if chosen.backups:
        site.remember(backups=str(chosen.backups.resolve()))
    site.schedule_backups(chosen.cron_file)
    echo(f"{site.root} holds the settings and secrets. Keep a copy, separate from the backups.")
    echo(f"cron saves a backup to {site.facts['backups']} nightly. Copy those off this machine.\n")
    echo("\n".join(instructions(read_site(site.file))))
    echo("\nNext: ./entreprenorportalen site up")


def up(site: SiteFolder) -> None:
    """Start the containers. The first time, also create the utility and print the invitation."""
    site.generate()
    compose(site, "up", "--build", "--detach")
    if options := site.facts.get("set_up"):
        compose(site, *SET_UP, *options)
        site.remember(set_up=None)


def upgrade(site: SiteFolder) -> None:
    """Back up and update. Nothing changes if the backup fails."""
    compose(site, *WRAPPED["backup"][1])
    git = ("git", "--no-pager", "-C", str(ROOT))
    subprocess.run([*git, "log", "-1", "--format=To roll back, check out %H."], check=True)
    subprocess.run([*git, "pull", "--ff-only"], check=True)
    # A new process, so that the new release writes its own settings.
    subprocess.run([str(COMMAND), "site", "--folder", str(site.root), "up"], check=True)


def compose(site: SiteFolder, *command: str) -> None:
    """Run `docker compose` on the site. Raises CannotStart, CalledProcessError."""
    if shutil.which("docker") is None:
        raise CannotStart("Docker is missing: https://docs.docker.com/engine/install/")
    environment = {**os.environ, "SITE": str(site.root), "BACKUPS": site.facts["backups"]}
    subprocess.run(
        ["docker", "compose", *command], cwd=ROOT / "deploy", env=environment, check=True
    )


def main(argv: list[str]) -> int:
    """Run a subcommand and return its exit status. Raises CannotStart."""
    parser = arguments()
    chosen, rest = parser.parse_known_args(argv)
    if rest and chosen.command not in WRAPPED:
        parser.error(f"unknown: {' '.join(rest)}")
    site = SiteFolder(chosen.folder.resolve())
    try:
        if chosen.command == "init":
            init(site, chosen)
        elif not site.file.exists():
            raise CannotStart(f"{site.file} does not exist. Run `site init` first.")
        elif chosen.command in WRAPPED:
            compose(site, *WRAPPED[chosen.command][1], *rest)
        else:
            {"up": up, "upgrade": upgrade}[chosen.command](site)
    except subprocess.CalledProcessError as error:
        return error.returncode
    except PermissionError as error:
        raise CannotStart(f"No access to {error.filename}. Run the command as root.") from None
    except EOFError:
        raise CannotStart("Cancelled; nothing was written.") from None
    return 0
