"""Copies of backups, `site restore` and `site watch`, with real rsync and a real mail server."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import ssl
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import trustme
from aiosmtpd.controller import Controller

from deploy.local.failure import CannotStart
from deploy.site import backups, commands, watch
from deploy.site.folder import SiteFolder
from services.chassis.objects.folder import SUFFIX
from tests.support.ports import free_port
from tests.unit.local.test_site_command import FLAGS, calls, init, machine

__all__ = ["machine"]
pytestmark = [
    pytest.mark.skipif(not shutil.which("rsync"), reason="`make test-deps` installs rsync"),
]
RUNNING = "proxy postgres rabbitmq clamav freshclam gateway identity cases documents notify"


@pytest.fixture(autouse=True)
def disks(monkeypatch):
    """Put `nas` on another disk than the site and its backups."""
    monkeypatch.setattr(backups, "_device", lambda path: "nas" in path.parts)


def saved(days_ago, folder="backups"):
    name = f"{datetime.now(UTC) - timedelta(days=days_ago):%Y-%m-%dT%H%M%S}"
    for file in (f"{name}/contents.json", f"{name}/cases.dump", f"objects/{days_ago}{SUFFIX}"):
        Path(folder, file).parent.mkdir(parents=True, exist_ok=True)
        Path(folder, file).write_text("{}")
    Path(folder, name, "files.json").write_text(json.dumps({days_ago: 2}))
    return name


def lose(name, days_ago):
    shutil.rmtree(f"backups/{name}")
    Path(f"backups/objects/{days_ago}{SUFFIX}").unlink()


def names(folder):
    return {each.name.removesuffix(SUFFIX) for each in Path(folder).iterdir()}


@pytest.mark.parametrize(("days_ago", "remains"), [(31, False), (29, True)])
def test_the_copy_loses_a_backup_only_when_it_has_expired(days_ago, remains):
    init(*FLAGS)
    old = saved(days_ago)
    commands.main(["copy-backups", "nas"])
    Path("nas/notes.txt").touch()
    lose(old, days_ago)
    new = saved(0)
    assert commands.main(["backup"]) == 0

    assert names("nas") == {new, "objects", "notes.txt", *[old] * remains}
    assert names("nas/objects") == {"0", *[str(days_ago)] * remains}


def test_a_new_site_does_not_delete_the_last_copy_of_a_lost_one():
    init(*FLAGS)
    lost = saved(40, "nas")
    saved(0)
    with pytest.raises(CannotStart, match="another site"):
        commands.main(["copy-backups", "nas"])

    assert names("nas") == {lost, "objects"}


@pytest.mark.parametrize("damage", [Path.unlink, lambda file: file.write_text("")])
@pytest.mark.parametrize("file", ["{}/cases.dump", "{}/files.json", f"objects/1{SUFFIX}"])
def test_damage_on_the_host_does_not_reach_the_copy(file, damage):
    init(*FLAGS)
    file = file.format(saved(1))
    commands.main(["copy-backups", "nas"])
    intact = Path("nas", file).read_text()
    damage(Path("backups", file))
    new = saved(0)
    commands.main(["backup"])

    assert Path("nas", file).read_text() == intact
    assert new in names("nas")


def test_an_unfinished_backup_is_not_copied():
    init(*FLAGS)
    finished = saved(1)
    Path("backups", saved(0), "contents.json").unlink()
    commands.main(["copy-backups", "nas"])

    assert names("nas") == {finished, "objects"}


def test_the_copy_fails_while_its_disk_is_not_mounted():
    init(*FLAGS)
    saved(1)
    commands.main(["copy-backups", "nas"])
    shutil.rmtree("nas")
    Path("nas").mkdir()
    with pytest.raises(CannotStart, match="not mounted"):
        commands.main(["backup"])

    assert not names("nas")
    assert "could not be copied" in Path("site/backup.failed").read_text()
    commands.main(["copy-backups", "nas"])
    assert not Path("site/backup.failed").exists()


@pytest.mark.parametrize("destination", ["backups", "backups/copy", "site", "mount-point"])
def test_a_copy_on_the_same_disk_is_refused(destination):
    init(*FLAGS)
    saved(1)
    with pytest.raises(CannotStart, match="same disk"):
        commands.main(["copy-backups", destination])


@pytest.fixture
def restore():
    """The command for a new host, after the old one was lost before its first start."""
    init(*FLAGS)
    SiteFolder(Path("site")).remember(created=0)
    Path("site").rename("usb")
    Path("cron").unlink()
    return ["restore", "--from=nas", "--site-copy=usb"]


def test_one_command_restores_on_a_new_host_and_invites_nobody(restore, capsys):
    saved(2, "nas")
    newest = saved(1, "nas")
    assert commands.main(restore) == 0

    done = calls()
    assert done.index(f"run --rm -T backup restore {newest}") < done.index("up --detach")
    assert not [each for each in done if "set_up" in each]
    assert "upgrading" not in capsys.readouterr().out
    assert names("backups") == names("nas")
    assert Path("cron").read_text().count(" root ") == 2


def test_after_a_failed_restore_no_empty_portal_starts_or_is_backed_up(restore, monkeypatch):
    saved(1, "nas")
    monkeypatch.setenv("FAILS", "backup restore")
    assert commands.main(restore) == 3

    for command in ("up", "backup"):
        with pytest.raises(CannotStart, match="restore has not finished"):
            commands.main([command])


@pytest.mark.parametrize(("more", "cause"), [([], "--yes"), (["2020", "--yes"], "no backup 2020")])
def test_a_running_site_is_not_stopped_for_a_restore_that_is_refused(more, cause):
    init(*FLAGS)
    saved(1)
    with pytest.raises(CannotStart, match=cause):
        commands.main(["restore", *more])

    assert not Path("calls").exists()


@pytest.fixture
def mails(monkeypatch):
    """Start a site whose disks have room, and collect the text of its alarms."""
    received, authority, port = [], trustme.CA(), free_port()

    class Handler:
        async def handle_DATA(self, _server, _session, mail):  # noqa: N802 - aiosmtpd's hook
            received.append(mail.content.decode())
            return "250 OK"

    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    authority.issue_cert("127.0.0.1").configure_cert(tls)
    certificate = authority.cert_pem.bytes().decode().replace("\n", "\\n")
    init(*FLAGS, f"--smtp=127.0.0.1:{port}", f"--set=MAIL_CA={certificate}")
    commands.main(["up"])
    monkeypatch.setenv("RUNNING", f"{RUNNING} documents-inspector")
    monkeypatch.setattr(shutil, "disk_usage", lambda _: (100, 50, 50))
    server = Controller(Handler(), "127.0.0.1", port, tls_context=tls, require_starttls=True)
    server.start()
    yield received
    server.stop()


@pytest.mark.parametrize(
    "problem", ["documents-inspector", "backup failed", "its check", "GB free", "No backup"]
)
def test_a_problem_is_mailed_once_and_so_is_its_end(mails, monkeypatch, problem):
    assert (commands.main(["watch"]), mails) == (0, [])
    with monkeypatch.context() as broken:
        if problem == "backup failed":
            broken.setenv("FAILS", "backup")
            commands.main(["backup"])
        elif problem == "its check":
            saved(1)
            broken.setenv("FAILS", "backup")
            commands.main(["check-backup"])
        elif problem == "GB free":
            broken.setattr(shutil, "disk_usage", lambda _: (100, 86, 14))
        elif problem == "No backup":
            saved(2)
        else:
            broken.setenv("RUNNING", RUNNING)
        assert [commands.main(["watch"]), commands.main(["watch"])] == [1, 1]
    saved(0)
    commands.main(["backup"])
    assert commands.main(["watch"]) == 0

    alarm, resolved = mails
    assert problem in alarm.replace("=\r\n", "")
    assert "Subject: Resolved" in resolved


def test_a_destination_with_other_content_is_refused_and_unchanged():
    init(*FLAGS)
    saved(1)
    Path("nas/kart").mkdir(parents=True)
    Path("nas").chmod(0o775)
    with pytest.raises(CannotStart, match="kart"):
        commands.main(["copy-backups", "nas"])

    assert (names("nas"), Path("nas").stat().st_mode & 0o777) == ({"kart"}, 0o775)


@pytest.mark.parametrize("file", ["objects/kummer/kum12.sos", "2020-01-01T010000/mine.txt"])
def test_the_copy_deletes_nothing_but_backups(file):
    init(*FLAGS)
    saved(1)
    commands.main(["copy-backups", "nas"])
    Path("nas", file).parent.mkdir()
    Path("nas", file).touch()

    assert commands.main(["backup"]) == 0
    assert Path("nas", file).exists()


@pytest.mark.parametrize("command", ["backup", "check-backup"])
def test_a_backup_does_not_recreate_the_running_database(command):
    init(*FLAGS)
    saved(1)
    commands.main([command])

    start, run = calls()[-2:]
    assert ("--no-recreate" in start, "--no-deps" in run) == (True, True)


def test_a_file_that_the_store_has_lost_raises_an_alarm(monkeypatch):
    init(*FLAGS)
    commands.main(["up"])
    Path("backups", saved(0), "missing.json").write_text('["ab12"]')
    mails = []
    monkeypatch.setattr("deploy.site.watch._mail", lambda _, *mail: mails.append(mail))
    commands.main(["watch"])

    assert "StoredFileFaulty" in mails[0][1]


@pytest.mark.parametrize(
    "line",
    [
        "SMTP_PASSWROD=x",
        "MAIL_CA=/etc/ca.pem",
        "SMTP_PORT=abc",
        "SMTP_TLS=ssl",
        "ARCHIVE=fiks-io",
        "ALARMS_TO=kari",
        "INBOX={host}",
        'ALARMS_SMTP={"host": "localhost", "port": 99999}',
    ],
)
def test_a_bad_edit_of_the_settings_is_mailed_and_stops_no_backup(mails, line):
    with Path("site/site.env").open("a") as file:
        file.write(line)
    with pytest.raises(CannotStart, match=line.partition("=")[0]):
        commands.main(["up"])

    assert (commands.main(["backup"]), commands.main(["watch"])) == (0, 1)
    assert line.partition("=")[0] in mails[0].replace("=\r\n", "")


def test_a_backup_that_has_disappeared_is_an_alarm(mails):
    name = saved(0)
    commands.main(["backup"])
    lose(name, 0)

    assert commands.main(["watch"]) == 1
    assert "is gone" in mails[0]


def test_a_new_site_folder_takes_an_old_sites_backup_only_on_request():
    init(*FLAGS)
    restore = ["restore", f"nas/{saved(1, 'nas')}/", "--from=nas", "--yes"]
    with pytest.raises(CannotStart, match="other keys"):
        commands.main(restore)

    assert commands.main([*restore, "--new-keys"]) == 0


def stored(folder, content):
    """Write a stored file that should hold `good`. Bit rot changes neither size nor time."""
    name = hashlib.sha256(b"good").hexdigest()
    file = Path(folder, "objects/sha256", name[:2], name + SUFFIX)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(content)
    os.utime(file, (0, 0))
    return file


@pytest.mark.parametrize(("here", "there"), [("g00d", "good"), ("good", "g00d")])
def test_a_restore_uses_whichever_file_is_intact(restore, here, there):
    saved(1, "nas")
    stored("nas", there)
    file = stored("backups", here)
    commands.main(restore)

    assert file.read_text() == "good"


@pytest.mark.parametrize(("here", "there"), [("g00d", "good"), ("good", "g00d")])
def test_a_check_repairs_the_copy_and_never_damages_it(here, there, capsys):
    init(*FLAGS)
    saved(1)
    stored("backups", here)
    file = stored("nas", there)
    commands.main(["copy-backups", "nas"])
    commands.main(["check-backup"])

    assert file.read_text() == "good"
    assert ("is damaged" in capsys.readouterr().out) == (here != "good")


@pytest.mark.parametrize(("fails", "remains"), [("backup restore", "{}"), ("nothing", "other")])
def test_a_restore_replaces_a_local_dump_only_with_one_that_works(
    restore, monkeypatch, fails, remains
):
    older, newest = saved(2), saved(1)
    shutil.copytree("backups", "nas")
    for name in (older, newest):
        Path("nas", name, "cases.dump").write_text("other")
    monkeypatch.setenv("FAILS", fails)
    commands.main(restore)

    assert [x.read_text() for x in sorted(Path("backups").rglob("cases.dump*"))] == ["{}", remains]


def test_the_alarm_of_a_failed_check_lasts_until_a_check_passes(mails, monkeypatch):
    saved(0)
    monkeypatch.setenv("FAILS", "backup check")
    commands.main(["check-backup"])
    commands.main(["backup"])
    assert commands.main(["watch"]) == 1
    monkeypatch.delenv("FAILS")
    commands.main(["check-backup"])
    assert commands.main(["watch"]) == 0


def test_the_alarm_during_an_unfinished_restore_says_to_finish_it(mails):
    SiteFolder(Path("site")).remember(awaits_restore=True)
    commands.main(["watch"])

    assert "`site restore` again" in mails[0]


def test_a_backup_before_the_first_start_says_to_start_the_site(monkeypatch, capsys):
    init(*FLAGS)
    monkeypatch.setenv("FAILS", "backup")
    commands.main(["backup"])

    assert "Run `site up` first" in capsys.readouterr().out


@pytest.mark.parametrize(("days", "alarms"), [(8, 1), (6, 0), (None, 0)])
def test_virus_signatures_over_a_week_old_are_reported(mails, monkeypatch, days, alarms):
    built, docker = time.time() - days * 86400 if days else 0, watch.docker_output
    name = "virus_signatures_timestamp_seconds"
    metrics = f"# TYPE {name} gauge\n{name} {built:e}\n"
    monkeypatch.setattr(
        watch, "docker_output", lambda *args: metrics if "/metrics" in args[-1] else docker(*args)
    )

    assert commands.main(["watch"]) == alarms
    assert ["virus signatures" in each for each in mails] == [True] * alarms


def test_images_without_updates_for_a_month_are_reported_until_the_update(mails):
    facts = Path("site/site.json")
    facts.write_text(
        json.dumps(json.loads(facts.read_text()) | {"updated": time.time() - 31 * 86400})
    )

    assert [commands.main([each]) for each in ("watch", "update", "watch")] == [1, 0, 0]
    assert "security updates" in mails[0]


@pytest.mark.parametrize(("count", "alarms"), [(0, 0), (2, 1)])
def test_dead_letters_are_reported(mails, monkeypatch, count, alarms):
    queues, docker = f"cases.events\t7\ncases.dead\t{count}\n", watch.docker_output
    monkeypatch.setattr(
        watch, "docker_output", lambda *args: queues if "list_queues" in args else docker(*args)
    )

    assert commands.main(["watch"]) == alarms
    assert ["cases has not handled: 2" in each for each in mails] == [True] * alarms
