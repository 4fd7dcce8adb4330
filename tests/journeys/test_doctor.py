"""`entreprenorportalen doctor` against a running instance and its sandbox."""

from __future__ import annotations

import json
import re
import subprocess
import sys
from pathlib import Path

from deploy.local.paths import ROOT
from deploy.local.ports import assign
from tests.journeys.conftest import STAFF
from tests.journeys.visitor import Visitor

WRONG = "wrong-secret"


def doctor(folder):
    command = [sys.executable, "-m", "deploy.local", "doctor", "--folder", str(folder), "--json"]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    return done.returncode, json.loads(done.stdout)


def failures(report):
    return {
        check["name"]: " ".join(advice["en"] for advice in check["advice"])
        for check in report["checks"]
        if check["state"] == "failed"
    }


def test_each_planted_misconfiguration_is_named(testbed, tmp_path):
    closed = f"127.0.0.1:{assign(['unused'], {}, ())['unused']}"
    password = (r"(?<=:)\w+(?=@)", WRONG)
    mistakes = {
        "database": ("cases", "DATABASE_URL", *password),
        "broker": ("lifeline", "AMQP_URI", *password),
        "store": ("backup", "OBJECT_STORE", ".+", "s3://no-keys/portal"),
        "scanner": ("documents-inspector", "VIRUS_SCANNER", ".+", closed),
        "smtp": ("notify", "SMTP_PORT", ".+", closed.partition(":")[2]),
        "imap": ("notify", "INBOX", r'(?<="password": ")\w+', WRONG),
        "login": ("identity", "OIDC_CLIENT_SECRETS", r'(?<=": ")\w+', WRONG),
        "ansattporten": ("identity", "ANSATTPORTEN", r'(?<=_secret": ")\w+', WRONG),
        "firm_register": ("identity", "REGISTRY_URL", "/api$", ""),
        "addresses": ("gateway", "ADDRESSES_URL", "/v1$", "/v0"),
        "twilio": ("notify", "TWILIO_AUTH_TOKEN", ".+", WRONG),
        "vonage": ("notify", "VONAGE", r"\+47", "+47 "),
    }
    environments = json.loads(Path(testbed.environment_file).read_text())
    for process, setting, old, new in mistakes.values():
        environments[process][setting] = re.sub(old, new, environments[process][setting], count=1)
    (tmp_path / "environment.json").write_text(json.dumps(environments))

    status, report = doctor(tmp_path)

    advice = failures(report)
    assert (status, advice.keys()) == (1, mistakes.keys())
    for name, (_, setting, *_) in mistakes.items():
        assert setting in advice[name], advice[name]
    assert WRONG not in json.dumps(report)


def test_the_demo_passes_and_the_readiness_api_has_the_same_results(testbed):
    status, report = doctor(testbed.data_dir)

    assert (status, failures(report)) == (0, {})
    with Visitor(testbed, "operator") as administrator:
        administrator.log_in(*STAFF["administrator"])
        assert administrator.get("/operator/readiness")["diagnosis"] == report
