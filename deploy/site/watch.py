"""`site watch`, which cron runs: mail the operator about backups, disks and stopped processes."""

from __future__ import annotations

import json
import shutil
import smtplib
import ssl
import time
from collections.abc import Iterator, Mapping
from email.message import EmailMessage
from email.utils import formatdate, make_msgid
from pathlib import Path

from deploy.backup.folder import Backup
from deploy.images.alarm_mail import IMPLICIT_TLS_PORT, alarm_account
from deploy.images.site_files import compose_services
from deploy.images.site_settings import GATEWAY_PORT, METRICS_PORT
from deploy.images.site_size import is_small, left_out
from deploy.local.failure import CannotStart
from deploy.local.output import echo
from deploy.local.processes import SERVICES
from deploy.site.backups import NO_COPY
from deploy.site.compose import docker_output
from deploy.site.folder import SiteFolder
from deploy.site.validation import validate

HOUR = 3600
MAX_BACKUP_AGE, REPEAT_AFTER = 26 * HOUR, 24 * HOUR
MAX_SIGNATURE_AGE, MAX_IMAGE_AGE = 7 * 24 * HOUR, 30 * 24 * HOUR
STARTUP_SECONDS = 180
MAX_DISK_USE = 0.85
READY_AT = {"gateway": GATEWAY_PORT} | dict.fromkeys(
    (*SERVICES, "documents-inspector"), METRICS_PORT
)
_PROBE = """
import sys, urllib.request
for address in sys.argv[1:]:
    try: urllib.request.urlopen(f"http://{address}/readyz", timeout=10)
    except OSError: print(address.partition(":")[0])
"""
_FETCH = "import sys, urllib.request as r; print(r.urlopen(sys.argv[1], None, 10).read().decode())"
Problem = tuple[str, str]
"""What identifies a problem while it lasts, and its description."""


def watch(site: SiteFolder, *, test_mail: bool) -> int:
    """Print the problems, and mail them if they have changed or a day has passed."""
    if test_mail:
        _mail(site.settings, "Test", "Alarms about the portal reach you.")
        echo(f"Sent a test mail to {site.settings['ALARMS_TO']}.")
        return 0
    if not site.facts.get("started") or site.is_locked:
        echo("Nothing was checked: the site has not been started, or is starting now.")
        return 0
    checks = _settings, _backups, _updates, _disks, _processes
    problems = dict(each for check in checks for each in check(site))
    if site.facts.get("awaits_restore"):
        problems = {"restore": "The restore has not finished. Run `site restore` again."}
    newest = "".join(site.backup_names[-1:]) or "none yet"
    report = "\n".join(problems.values()) or f"No problems. The newest backup: {newest}."
    echo(report if site.facts.get("copy_to") else f"{report}\n{NO_COPY}")
    state = site.root / "watch.json"
    mailed = json.loads(state.read_text() if state.exists() else '{"problems": [], "at": 0}')
    is_due = problems and time.time() - mailed["at"] > REPEAT_AFTER
    if is_due or sorted(problems) != mailed["problems"]:
        _mail(site.settings, "Alarm" if problems else "Resolved", report)
        state.write_text(json.dumps({"problems": sorted(problems), "at": time.time()}))
    return 1 if problems else 0


def _settings(site: SiteFolder) -> Iterator[Problem]:
    try:
        validate(site.file)
    except CannotStart as error:
        yield "settings", f"{error} The earlier settings apply. Correct it, and run `site up`."


def _backups(site: SiteFolder) -> Iterator[Problem]:
    taken = [Backup(Path(name)).taken_at.timestamp() for name in site.backup_names]
    advice = "Run `./entreprenorportalen site backup` to see why."
    if site.facts.get("check_failed"):
        yield "check", "A backup failed its check. `site backup` takes and checks a new one."
    if site.backup_failure.exists():
        yield "backup", f"{site.backup_failure.read_text()} {advice}"
    elif site.facts.get("last_backup", "") > "".join(site.backup_names[-1:]):
        problem = f"The backup {site.facts['last_backup']} is gone from {site.backups}."
        yield "backup", f"{problem} Mount its disk, or run `site backup`."
    elif time.time() - max(taken, default=site.facts["started"]) > MAX_BACKUP_AGE:
        yield "backup", f"No backup has been taken for more than a day. {advice}"
    if taken and (missing := Backup(site.backups / site.backup_names[-1]).missing):
        advice = "`site backup` names them; see deploy/runbook/StoredFileFaulty.md."
        yield "files", f"Files that are missing or damaged in the portal: {len(missing)}. {advice}"


def _updates(site: SiteFolder) -> Iterator[Problem]:
    """An upgrade does not count, since its build uses the cached Debian packages."""
    if time.time() - site.facts.get("updated", site.facts["started"]) > MAX_IMAGE_AGE:
        yield "update", "The images have had no security updates for 30 days. Run `site update`."


def _disks(site: SiteFolder) -> Iterator[Problem]:
    volumes = (docker_output(site, "info", "--format={{.DockerRootDir}}") or "").strip()
    named = (site.root, site.backups, volumes or "/", site.facts.get("copy_to") or site.root)
    places = [each for each in map(Path, named) if each.exists()]
    for place in {each.stat().st_dev: each for each in places}.values():
        _, used, free = shutil.disk_usage(place)
        if used > MAX_DISK_USE * (used + free):
            text = f"The disk of {place} has only {free / 1e9:.1f} GB free. Enlarge it."
            yield f"disk {place}", text


def _processes(site: SiteFolder) -> Iterator[Problem]:
    """Check a small site's containers. Prometheus watches those of a large one."""
    if not is_small(site.settings):
        return
    running = docker_output(site, "compose", "ps", "--services", "--status=running")
    if running is None:
        yield "docker", "Docker does not answer, so the portal is probably down."
        return
    lasting = (name for name, each in compose_services().items() if each["restart"] != "no")
    down = set(lasting) - {*left_out(site.settings), *running.split()}
    for name in sorted(down):
        yield name, f"{name} is not running. Read `site compose logs {name}`, and run `site up`."
    if not down and time.time() - site.facts.get("last_up", 0) > STARTUP_SECONDS:
        probe = ("python", "-c", _PROBE, *(f"{name}:{port}" for name, port in READY_AT.items()))
        failing = docker_output(site, "compose", "exec", "-T", "gateway", *probe)
        for name in ["gateway"] if failing is None else failing.split():
            yield name, f"{name} is not ready. Read `site compose logs {name}`."
    yield from _signatures(site)
    yield from _dead_letters(site)


def _dead_letters(site: SiteFolder) -> Iterator[Problem]:
    listing = ("rabbitmqctl", "list_queues", "--silent", "name", "messages")
    queues = docker_output(site, "compose", "exec", "-T", "rabbitmq", *listing) or ""
    for queue, _, count in (line.partition("\t") for line in queues.splitlines()):
        if queue.endswith(".dead") and count != "0":
            name, advice = queue.removesuffix(".dead"), "See deploy/runbook/DeadLetters.md."
            yield f"dead {name}", f"Events that {name} has not handled: {count}. {advice}"


def _signatures(site: SiteFolder) -> Iterator[Problem]:
    fetch = ("python", "-c", _FETCH, f"http://documents-inspector:{METRICS_PORT}/metrics")
    metrics = docker_output(site, "compose", "exec", "-T", "gateway", *fetch) or ""
    built = metrics.partition("\nvirus_signatures_timestamp_seconds ")[2].partition("\n")[0]
    if 0 < float(built or 0) < time.time() - MAX_SIGNATURE_AGE:
        advice = "See deploy/runbook/VirusSignaturesOld.md."
        yield "signatures", f"The virus signatures are more than a week old. {advice}"


def _mail(settings: Mapping[str, str], subject: str, text: str) -> None:
    """Send a mail to ALARMS_TO from this host, which works while the portal is down."""
    account, mail = alarm_account(settings), EmailMessage()
    mail["From"], mail["To"] = account["from"], settings["ALARMS_TO"]
    mail["Subject"] = f"{subject}: {settings['PUBLIC_URL'].removeprefix('https://')}"
    mail["Date"], mail["Message-ID"] = formatdate(), make_msgid()
    mail.set_content(text)
    host, port, tls = account["host"], int(account["port"]), ssl.create_default_context()
    try:
        if account.get("ca"):
            tls.load_verify_locations(cadata=account["ca"].replace("\\n", "\n"))
        is_implicit = str(port) == IMPLICIT_TLS_PORT
        with (
            smtplib.SMTP_SSL(host, port, timeout=30, context=tls)
            if is_implicit
            else smtplib.SMTP(host, port, timeout=30)
        ) as server:
            if not is_implicit:
                server.starttls(context=tls)
            if account.get("user"):
                server.login(account["user"], account.get("password", ""))
            server.send_message(mail)
    except (OSError, UnicodeError) as error:
        raise CannotStart(f"The mail could not be sent through {host}: {error}") from None
