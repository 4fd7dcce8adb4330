"""`entreprenorportalen site`, with Docker and git replaced by scripts that record their calls."""

from __future__ import annotations

import os
import re
import sys
from pathlib import Path

import pytest

from deploy.local.failure import CannotStart
from deploy.site import commands

ANSWERS = {
    "name": "Vadsø kommune",
    "duty-phone": "55 50 00 98",
    "administrator": "kari@eksempel-vann.no",
    "host": "https://va.vadso.test/",
    "smtp": "smtp.vadso.test",
    "mail-from": "portal@eksempel-vann.no",
}
FLAGS = [f"--{name}={value}" for name, value in ANSWERS.items()]


@pytest.fixture(autouse=True)
def _machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("docker", "git", "portal"):
        (tmp_path / name).write_text(
            f'#!/bin/sh\necho {name} "$@" >> {tmp_path}/calls\nexit $STATUS\n'
        )
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    monkeypatch.setenv("SITE", str(tmp_path / "site"))
    monkeypatch.setattr(commands, "COMMAND", tmp_path / "portal")
    monkeypatch.setattr(os, "chown", lambda *_: None)
    monkeypatch.chdir(tmp_path)


def init(*flags: str) -> int:
    return commands.main(["init", "--backups=backups", "--cron-file=cron", *flags])


def test_eight_prompts_give_a_site_that_a_second_init_keeps(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    typed = iter(["", *ANSWERS.values(), "pa$$=#ord", "vadso:api:passord"])
    monkeypatch.setattr(sys.stdin, "isatty", lambda: True)
    monkeypatch.setattr("builtins.input", lambda _: next(typed))
    monkeypatch.setattr("getpass.getpass", lambda _: next(typed))
    assert init() == 0
    settings = Path("site/env/notify.env").read_text()
    assert {"TELEPHONY=sms", "SMTP_PASSWORD=pa$$=#ord", "TWILIO_ACCOUNT_SID="} <= {
        *settings.split()
    }
    secret = re.search(r"https://va.vadso.test/hooks/sveve/(\S+)", capsys.readouterr().out)[1]
    assert secret in Path("site/env/gateway.env").read_text()
    assert " backup > " in Path("cron").read_text()
    assert init() == 0
    assert Path("site/env/notify.env").read_text() == settings
    with pytest.raises(CannotStart, match="exists"):
        init(*FLAGS)


@pytest.mark.parametrize(
    ("flags", "cause"),
    [
        (FLAGS[1:], "--name"),
        ([*FLAGS, "--smtp=post.test:port"], "--smtp"),
        ([*FLAGS, "--set=SMTP_USER=a\nb"], "SMTP_USER"),
        ([*FLAGS, "--set=TWILIO_FROM=+4759441111"], "TWILIO_ACCOUNT_SID"),
    ],
)
def test_a_bad_answer_is_named_and_leaves_no_site(flags: list[str], cause: str) -> None:
    with pytest.raises(CannotStart, match=cause):
        init(*flags)
    assert not Path("site/site.env").exists()


def test_only_the_first_up_creates_the_utility() -> None:
    init(*FLAGS)
    assert [commands.main(["up"]), commands.main(["up"])] == [0, 0]
    calls = Path("calls").read_text().splitlines()
    assert ["--name=Vadsø kommune" in each for each in calls] == [False, True, False]


@pytest.mark.parametrize(
    ("status", "endings"), [(0, ["backup", "%H.", "--ff-only", "up"]), (3, ["backup"])]
)
def test_an_upgrade_needs_a_backup_first(
    monkeypatch: pytest.MonkeyPatch, status: int, endings: list[str]
) -> None:
    init(*FLAGS)
    monkeypatch.setenv("STATUS", str(status))
    assert commands.main(["upgrade"]) == status
    assert [each.split()[-1] for each in Path("calls").read_text().splitlines()] == endings
