"""The `entreprenorportalen` command, which the Makefile runs as `python3 -m deploy.local`.

Only the standard library is imported at first: in a checkout, `.venv` may not exist yet.
"""

import argparse
import os
import subprocess
import sys
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from pathlib import Path

from deploy.local import conda, debian, venv
from deploy.local.failure import CannotStart
from deploy.local.output import echo
from deploy.local.paths import IN_CHECKOUT, NAME, PYTHON, DataFolder, version
from deploy.local.running import running_folder, stop_running
from deploy.local.setup import Needs, prepare
from deploy.local.tiers import names_system_tests

DEFAULT_PORT = 8000
SANDBOX_PORT_OFFSET = 25
ENVIRONMENT = f"""environment:
  PORT          port of the portals (default {DEFAULT_PORT})
  SANDBOX_PORT  port of the demo's phones and mailboxes (default PORT+{SANDBOX_PORT_OFFSET})
  DATA          data folder (default var)
  BACKUPS       folder of backups, for backup and restore
  RABBITMQ      4.2 runs that version from conda-forge instead of Debian's; needs micromamba
  TELEPHONY     sms or none, to try a site without calls or without any telephone provider
  OTEL_*        tracing, which OTEL_EXPORTER_OTLP_ENDPOINT turns on"""
TEST_COMMANDS = {
    "test": "run the unit and storage tests and the main job; or those named",
    "test-system": "run the system tests, against a whole portal and a browser",
    "coverage": "report the branch coverage of the unit and storage tests",
    "bench": "run the benchmarks",
    "proofs": "run the reliability checks",
    "fuzz": "send generated requests to the API",
    "faults": "run mutation tests",
    "manual-pictures": "retake the screenshots of the README and both manuals",
}
"""Test commands, available only in a checkout. Further arguments are passed to the test runner."""
TOOL_COMMANDS = {
    "check": "run the linters, the type checker and the architecture tests",
    "test-deps": "install what test-system needs, without running it",
    "docs": "build the documentation site",
    "audit": "look up published advisories for the locked packages",
    "format": "format the Python code and the templates",
    "images": "build the container images and test them",
}
"""Development commands, available only in a checkout."""


def arguments() -> argparse.ArgumentParser:
    """Build the command-line parser."""
    parser = argparse.ArgumentParser(
        prog="python3 -m deploy.local" if IN_CHECKOUT else NAME,
        description="Run Entreprenørportalen on this machine.",
        epilog=ENVIRONMENT,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("--version", action="version", version=f"{NAME} {version()}")
    commands = parser.add_subparsers(dest="command", required=True, metavar="COMMAND")
    up = commands.add_parser("up", help="run the portal, with demo data, until Ctrl-C")
    up.add_argument(
        "--only", default=os.environ.get("ONLY", ""), help="names of processes, separated by commas"
    )
    cluster = commands.add_parser("cluster", help="run the portal as a cluster, to try failover")
    for start in (up, cluster):
        start.add_argument(
            "--silent", action="store_true", help="print nothing; logs go to files as JSON"
        )
        start.add_argument("--no-seed", action="store_true", help="without demo data")
        start.add_argument(
            "--small-demo",
            action="store_true",
            default=os.environ.get("DEMO") == "small",
            help="demo accounts without cases (also DEMO=small)",
        )
    node = commands.add_parser("node", help="kill, stop, start, cut off or reconnect one process")
    node.add_argument("action", choices=("kill", "stop", "start", "cut", "heal"))
    node.add_argument("name", help="a name that `status` lists, or `primary`")
    commands.add_parser("down", help="stop the portal")
    commands.add_parser("status", help="list the portal's processes")
    commands.add_parser(
        "set-up", help="create a utility and its first administrator", add_help=False
    )
    commands.add_parser("doctor", help="check the servers and providers", add_help=False)
    commands.add_parser("site", help="create and run a production site", add_help=False)
    follow = commands.add_parser("follow", help="trace a case from HTTP request to SMS")
    follow.add_argument("number", help="a case number, such as VA-2026-000001")
    commands.add_parser("backup", help="back up the running portal to the folder BACKUPS")
    restore = commands.add_parser("restore", help="restore a backup; the portal must be stopped")
    restore.add_argument("name", nargs="?", default="", help="the backup's name (default: newest)")
    restore.add_argument("--ignore-current", action="store_true", help="trust nothing newer")
    export = commands.add_parser("export", help="write a utility's data in open formats")
    export.add_argument("folder", type=Path, help="a new or empty folder")
    export.add_argument("--utility", help="the short name of the utility (default: the first)")
    if IN_CHECKOUT:
        for name, purpose in (TEST_COMMANDS | TOOL_COMMANDS).items():
            commands.add_parser(name, help=purpose)
    return parser


def dependencies_of(command: str, rest: list[str]) -> Needs:
    """Return the dependency set that a command needs; for `test`, that of the tests it names."""
    if command == "proofs":
        return "proofs"
    if command in ("test", "coverage", "faults", "check", "format") and not names_system_tests(
        rest
    ):
        return "development"
    return "system tests" if command in (*TEST_COMMANDS, "test-deps", "images") else "run"


def port_setting(name: str, default: int) -> int:
    """Read a port number from an environment variable. Raises CannotStart if it is invalid."""
    given = os.environ.get(name) or str(default)
    if not given.isdecimal() or not 0 < int(given) < 65536:
        raise CannotStart(f"{name} must be a port number, not {given!r}.")
    return int(given)


def run(chosen: argparse.Namespace, rest: list[str], data: DataFolder) -> int:
    """Install the command's dependencies, switch to `.venv` and run the command."""
    if chosen.command not in ("up", "cluster", "restore"):
        data = running_folder(data)
    if chosen.command == "down":
        echo(
            f"Stopped the portal in {data.root}."
            if stop_running(data)
            else f"Nothing is running in {data.root}."
        )
        return 0
    if chosen.command == "audit":
        from deploy.local.audit import audit

        return audit()
    if chosen.command == "docs":
        from deploy.local.docs import build

        return build()
    if chosen.command == "cluster":
        debian.install(debian.TO_RUN + debian.CLUSTER)
        conda.prefer_deployed_rabbitmq()
    prepare(dependencies_of(chosen.command, rest))
    return dispatch(chosen, rest, data)


def dispatch(chosen: argparse.Namespace, rest: list[str], data: DataFolder) -> int:
    """Run a command whose dependencies are installed, and return its exit status."""
    # Imported here: the packages they use were possibly installed a moment ago.
    from deploy.images import trial
    from deploy.local import suite, tools
    from deploy.local.cluster import commands as cluster
    from deploy.local.export import export
    from deploy.local.up import Options, up

    port = port_setting("PORT", DEFAULT_PORT)
    options = Options(data, port, port_setting("SANDBOX_PORT", port + SANDBOX_PORT_OFFSET))
    if chosen.command in ("up", "cluster"):
        options = replace(
            options, silent=chosen.silent, seed=not chosen.no_seed, small_demo=chosen.small_demo
        )
        if chosen.command == "up":
            up(replace(options, only=tuple(filter(None, chosen.only.split(",")))))
        else:
            cluster.run(options)
        return 0
    commands: dict[str, Callable[[], int]] = {
        "status": lambda: suite.status(data),
        "node": lambda: cluster.act(data, chosen.action, chosen.name),
        "follow": lambda: tools.follow(data, chosen.number),
        "backup": lambda: tools.save(data),
        "restore": lambda: tools.restore(
            replace(options, only=("postgres",)), chosen.name, ignore_current=chosen.ignore_current
        ),
        "export": lambda: export(data, chosen.folder, chosen.utility),
        "set-up": lambda: suite.set_up(data, rest),
        "doctor": lambda: tools.doctor(data, rest),
        "check": suite.check,
        "format": suite.format_sources,
        "test-deps": lambda: 0,
        "images": trial.build_and_test,
    }
    return commands.get(chosen.command, partial(suite.run_tests, chosen.command, rest))()


def run_site(arguments: list[str]) -> int:
    """Run `site` from a checkout, since the images are built from one. Installs no server."""
    if IN_CHECKOUT:
        venv.ensure(for_tests=False)
        os.execv(PYTHON, [str(PYTHON), "-m", "deploy.site", *arguments])  # noqa: S606 - no shell
    if not Path("deploy/compose.yaml").exists():
        raise CannotStart("Run `site` in a checkout of the portal; it builds the images there.")
    return subprocess.run([sys.executable, NAME, "site", *arguments], check=False).returncode


def main() -> int:
    """Return the exit status: 0, pytest's status, or 1 after printing an error message."""
    try:
        parser = arguments()
        chosen, rest = parser.parse_known_args()
        if chosen.command == "site":
            return run_site(sys.argv[2:])
        if rest and chosen.command not in (*TEST_COMMANDS, "set-up", "doctor"):
            parser.error(f"unknown: {' '.join(rest)}")
        return run(chosen, rest, DataFolder.at(os.environ.get("DATA") or "var"))
    except CannotStart as error:
        sys.stderr.write(f"{error}\n")
        return 1
    except KeyboardInterrupt:
        return 130


if __name__ == "__main__":
    sys.exit(main())
