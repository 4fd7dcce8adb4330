"""A site's folder: `site.env`, the facts in `site.json`, and the files generated from them."""

from __future__ import annotations

import json
import os
import re
import secrets
import shlex
import unicodedata
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from deploy.images.site_files import write
from deploy.images.site_settings import TWILIO
from deploy.images.trial import USER
from deploy.local.failure import CannotStart
from deploy.local.paths import PRIVATE_MODE, ROOT, DataFolder

COMMAND = ROOT / "entreprenorportalen"
EXAMPLE = ROOT / "deploy" / "images" / "site.example"
DEFAULT_BACKUPS = "/var/backups/entreprenorportalen"


@dataclass(frozen=True)
class SiteFolder:
    """The folder that Compose knows as SITE."""

    root: Path

    @property
    def file(self) -> Path:
        return self.root / "site.env"

    @property
    def facts(self) -> dict[str, Any]:
        """`backups` is a folder. `set_up` has options until the utility has been created."""
        stored = self.root / "site.json"
        return {"backups": DEFAULT_BACKUPS} | (
            json.loads(stored.read_text()) if stored.exists() else {}
        )

    def remember(self, **facts: Any) -> None:
        """Update `site.json`."""
        (self.root / "site.json").write_text(json.dumps(self.facts | facts, indent=2))

    def create(self, answers: Mapping[str, str], more: Mapping[str, str]) -> None:
        """Write `site.env` with the example's comments. Raises CannotStart, and leaves no file."""
        values = _settings(answers) | dict(more)
        if broken := [name for name, value in values.items() if not value.isprintable()]:
            raise CannotStart(f"{', '.join(broken)} must be on one line.")
        pairs = [line.partition("=") for line in EXAMPLE.read_text("utf-8").splitlines()]
        lines = [name + sign + values.pop(name, value) for name, sign, value in pairs]
        lines += [f"{name}={value}" for name, value in values.items()]
        self.root.mkdir(mode=PRIVATE_MODE, parents=True, exist_ok=True)
        self.file.touch(mode=0o600)
        self.file.write_text("\n".join(lines) + "\n", "utf-8")
        try:
            self.generate()
        except CannotStart:
            self.file.unlink()
            raise
        names = ("name", "duty_phone", "administrator")
        self.remember(set_up=[f"--{name.replace('_', '-')}={answers[name]}" for name in names])

    def generate(self) -> None:
        """Write the containers' settings. Existing secrets are reused."""
        write(self.file, DataFolder(self.root))

    def schedule_backups(self, cron_file: Path) -> None:
        """Create the backup folder and a nightly job, unless the job exists. Needs root."""
        backups = Path(self.facts["backups"])
        backups.mkdir(mode=PRIVATE_MODE, parents=True, exist_ok=True)
        os.chown(backups, USER, USER)
        command = shlex.join([str(COMMAND), "site", "--folder", str(self.root), "backup"])
        job = f"{command} > {shlex.quote(str(self.root / 'backup.log'))} 2>&1".replace("%", r"\%")
        if not cron_file.exists():
            cron_file.parent.mkdir(exist_ok=True)
            cron_file.write_text(f"PATH=/usr/local/bin:/usr/bin:/bin\n30 1 * * * root {job}\n")
            cron_file.chmod(0o644)


def _settings(answers: Mapping[str, str]) -> dict[str, str]:
    smtp_host, _, smtp_port = answers["smtp"].partition(":")
    user, _, password = answers["sveve_login"].partition(":")
    code = _code_of(answers["name"])
    sveve = {
        "user": user,
        "password": password,
        "sender": code[:11].title(),
        "report_secret": secrets.token_urlsafe(),
    }
    return {
        "UTILITY": code,
        "PUBLIC_URL": f"https://{answers['host']}",
        "OPERATOR_URL": f"https://ansatt.{answers['host']}",
        "DUTY_PHONE_SHOWN": answers["duty_phone"],
        "ALARMS_TO": answers["administrator"],
        "SMTP_HOST": smtp_host,
        "SMTP_PORT": smtp_port,
        "SMTP_USER": answers["mail_from"] if answers["smtp_password"] else "",
        "SMTP_PASSWORD": answers["smtp_password"],
        "MAIL_FROM": answers["mail_from"],
        "SVEVE": json.dumps(sveve if user else {}),
        "TEST_ALARMS": json.dumps({code: {"weekday": 2, "hour": 10}}),
        **dict.fromkeys((*TWILIO, "LIFELINE_PHONES"), ""),
    }


def _code_of(name: str) -> str:
    """Derive the utility's code from the first word of its name: `vadso` from `Vadsø kommune`."""
    plain = unicodedata.normalize("NFKD", name.lower().replace("ø", "o").replace("æ", "ae"))
    word = re.search("[a-z]{2,30}", plain.encode("ascii", "ignore").decode())
    return word[0] if word else "vannverk"
