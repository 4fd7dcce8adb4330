"""Prometheus alerts fire on time, have a runbook page, and use exported metrics."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import yaml

from deploy.images.site_settings import METRICS_PORT, deployed
from deploy.local.paths import ROOT
from tests.architecture.checks.sources import python

PROMETHEUS, RUNBOOK = ROOT / "deploy" / "prometheus", ROOT / "deploy" / "runbook"
GROUPS: list[Any] = yaml.safe_load((PROMETHEUS / "alerts.yml").read_text())["groups"]
RULES = {rule["alert"]: rule for group in GROUPS for rule in group["rules"]}
FROM_OTHERS = ("up", "ALERTS", "process_", "rabbitmq_")
"""Metric prefixes exported by Prometheus, its Python client and RabbitMQ."""


class Case(NamedTuple):
    """An alert test: series by minute, the last quiet minute, and the minute it fires."""

    series: dict[str, str]
    quiet: int
    sounds: int
    labels: dict[str, str] = {}


NOTIFY = {"process": "notify"}
MISSING = {"fault": "missing"}
CASES = {
    "EmergencyWaits": Case({"spool_oldest_seconds": "0 30 59 90"}, 2, 3),
    "EmergencyUnheard": Case({"lifeline_pending": "0 1 0 1 1 1"}, 4, 5),
    "EmergencyUnreplicated": Case(
        {
            "spool_unreplicated_total": "0 0 1x9",
            "spool_peers_configured": "1x11",
            "spool_peers_reachable": "1x11",
        },
        6,
        7,
    ),
    "LifelineDeaf": Case({"lifeline_broker_connected": "1 0x9"}, 5, 6),
    "HeartbeatUnheard": Case(
        {'heartbeats_total{outcome="not_heard"}': "0+0x9 2+2x9"}, 10, 14, {"outcome": "not_heard"}
    ),
    "TelephoneFails": Case(
        {
            'telephone_requests_total{provider="a",kind="sms",outcome="refused"}': "0+9x20",
            'telephone_requests_total{provider="a",kind="call",outcome="unknown"}': "0x9 3+9x9",
        },
        10,
        13,
        {"provider": "a", "kind": "call"},
    ),
    "ProcessDown": Case({'up{process="notify"}': "1 1 0x9"}, 3, 4, NOTIFY),
    "ReplicaDown": Case(
        {
            'up{process="notify",instance="a"}': "1x20",
            'up{process="notify",instance="b"}': "1 0x20",
        },
        10,
        11,
        NOTIFY | {"instance": "b"},
    ),
    "BrokerBlocks": Case({"rabbitmq_alarms_free_disk_space_watermark": "0 1x5"}, 1, 2),
    "EventsParked": Case({'inbox_parked{process="notify"}': "0 1x9"}, 5, 6, NOTIFY),
    "EventsWait": Case({'inbox_waiting{process="notify"}': "9 501x20"}, 10, 11, NOTIFY),
    "NobodyPublishes": Case(
        {
            'relay_active{process="notify",instance="a"}': "1 0x9",
            'relay_active{process="notify",instance="b"}': "0 1 0x9",
        },
        3,
        4,
        NOTIFY,
    ),
    "WorkFails": Case(
        {'sweeps_total{process="notify",sweep="remind",outcome="failed"}': "0x9 1+1x9"},
        11,
        15,
        NOTIFY | {"sweep": "remind"},
    ),
    "MessageRejected": Case(
        {'events_rejected_total{queue="notify.inbox"}': "0x9 1x9"}, 9, 11, {"queue": "notify.inbox"}
    ),
    "DeadLetters": Case({'dead_letters{process="notify"}': "0 1x9"}, 5, 6, NOTIFY),
    "AccountRejected": Case(
        {'provider_account_fault{account="email",setting="SMTP_PASSWORD"}': "_ 1x9"},
        5,
        6,
        {"account": "email", "setting": "SMTP_PASSWORD"},
    ),
    "MassDownload": Case(
        {'audit_peak_reads{tag="document_read"}': "300 300 301x9"}, 1, 2, {"tag": "document_read"}
    ),
    "LoginsFail": Case({"audit_failed_logins": "50 50 51x9"}, 1, 2, {}),
    "OnCallPhoneBlocked": Case(
        {'on_call_phones_blocked{utility="fjordby"}': "0 1x9"}, 0, 1, {"utility": "fjordby"}
    ),
    "MailSetAside": Case({'inbound_mails_set_aside{process="notify"}': "0 1x9"}, 5, 6, NOTIFY),
    "RequestsBreak": Case(
        {
            'http_requests_total{status="200"}': "0+100x30",
            'http_requests_total{status="503"}': "0x10 3+3x20",
        },
        12,
        18,
    ),
    "LoginProviderFault": Case(
        {'login_provider_fault_timestamp_seconds{utility="a",setting="S"}': "-3600x4 300x9"},
        4,
        5,
        {"utility": "a", "setting": "S"},
    ),
    "AnswersSlow": Case(
        {
            'http_seconds_bucket{le="1"}': "0+90x40",
            'http_seconds_bucket{le="2.5"}': "0+100x40",
            'http_seconds_bucket{le="+Inf"}': "0+100x40",
        },
        10,
        12,
    ),
    "ScannerSilent": Case({"virus_scanner_answers": "1 0x20"}, 10, 11),
    "VirusSignaturesOld": Case(
        {"virus_signatures_timestamp_seconds": "0 60x10200"}, 7 * 1440 + 11, 7 * 1440 + 12
    ),
    "FilesWait": Case({"documents_in_quarantine": "50 51x20"}, 15, 16),
    "ArchiveBehind": Case(
        {'archive_handover_oldest_seconds{state="refused"}': "86400 86401x20"},
        15,
        16,
        {"state": "refused"},
    ),
    "ObjectStoreFails": Case(
        {
            'object_store_failures_total{reason="unavailable"}': "0x4 2x20",
            'object_store_failures_total{reason="full"}': "0x9 1x9",
        },
        9,
        11,
        {"reason": "full"},
    ),
    "StoredFileFaulty": Case(
        {
            'documents_store_faults{fault="unclaimed"}': "9x9",
            'documents_store_faults{fault="missing"}': "0 0 1",
        },
        1,
        2,
        MISSING,
    ),
    # The backup turns 26 hours old in minute 5. Simulating all those hours would be slow.
    "BackupMissing": Case({"last_backup_timestamp_seconds": f"{300 - 26 * 3600}x20"}, 15, 16),
}


def replicated(series: str, *values: str) -> dict[str, str]:
    """Return the series as each replica reports it."""
    return {
        f'{series[:-1]},instance="replica-{number}"}}': each for number, each in enumerate(values)
    }


def on_two_replicas(name: str) -> tuple[str, Case]:
    """Return the alarm's case with its one series reported twice. It must still fire once."""
    [(series, values)] = CASES[name].series.items()
    labelled = series if "{" in series else f'{series}{{job="portal"}}'
    return name, CASES[name]._replace(series=replicated(labelled, values, values))


SHARED_STATE = (
    "EventsParked",
    "EventsWait",
    "AccountRejected",
    "MailSetAside",
    "OnCallPhoneBlocked",
    "FilesWait",
    "ArchiveBehind",
    "BackupMissing",
)
REPLICA_CASES = [
    *map(on_two_replicas, SHARED_STATE),
    ("ProcessDown", Case(replicated('up{process="notify"}', "0x20", "1x9 0x9"), 11, 12, NOTIFY)),
    # Kubernetes discovers no target once the last pod is gone, and has other applications' targets.
    (
        "ProcessDown",
        Case({'up{process="notify"}': "1 1 stale", 'up{job="other"}': "0x9"}, 3, 4, NOTIFY),
    ),
    (
        "StoredFileFaulty",
        Case(replicated('documents_store_faults{fault="missing"}', "0 1", "0 1"), 0, 1, MISSING),
    ),
]


def checked(name: str, case: Case) -> dict[str, Any]:
    """Convert the case to a `promtool` test."""
    rule = RULES[name]
    summary = re.sub(
        r"{{ \$labels\.(\w+) }}",
        lambda label: case.labels[label[1]],
        rule["annotations"]["summary"],
    )
    sounds = {
        "exp_labels": rule["labels"] | case.labels,
        "exp_annotations": {"summary": summary},
    }
    return {
        "interval": "1m",
        "input_series": [
            {"series": one, "values": reported} for one, reported in case.series.items()
        ],
        "alert_rule_test": [
            {"alertname": name, "eval_time": f"{case.quiet}m", "exp_alerts": []},
            {"alertname": name, "eval_time": f"{case.sounds}m", "exp_alerts": [sounds]},
        ],
    }


@pytest.mark.proof
def test_every_alarm_fires_on_time_and_not_before(tmp_path: Path) -> None:
    if shutil.which("promtool") is None:
        pytest.skip("Debian's prometheus is not installed")
    tests = [checked(name, CASES[name]) for name in RULES]
    tests += [checked(name, case) for name, case in REPLICA_CASES]
    written = {"rule_files": [str(PROMETHEUS / "alerts.yml")], "tests": tests}
    (tmp_path / "test.json").write_text(json.dumps(written))
    done = subprocess.run(
        ["promtool", "test", "rules", "test.json"],
        cwd=tmp_path,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr


def test_every_alarm_has_a_page_and_every_page_an_alarm() -> None:
    pages = {file.stem for file in RUNBOOK.glob("*.md")} - {"README"}
    listed = set(re.findall(r"\]\((\w+)\.md\)", (RUNBOOK / "README.md").read_text()))
    assert pages == listed == set(RULES)


def test_rules_and_dashboard_use_only_exported_metrics() -> None:
    reported = {
        name
        for source in python("services", "gateway")
        for name in re.findall(r"(?:Counter|Gauge|Histogram)\(\s*\"(\w+)\"", source.text)
    }
    overview = json.loads((ROOT / "deploy" / "grafana" / "overview.json").read_text())
    panels = [target["expr"] for panel in overview["panels"] for target in panel.get("targets", [])]
    requested = {
        name
        for question in [*panels, *(str(rule["expr"]) for rule in RULES.values())]
        for name in re.findall(r"(?<![\w\"])([a-zA-Z_]+)(?=\{|\[| [=<>]|\)|$)", bare(question))
    }
    strangers = {name for name in requested if not name.startswith(FROM_OTHERS)}
    assert len(strangers) > 20
    assert {re.sub(r"_(total|bucket)$", "", name) for name in strangers} <= reported


def bare(question: str) -> str:
    """Strip label selectors and `by` and `on` clauses from a query."""
    return re.sub(r"\b(?:by|on) \([^)]*\)|\{[^}]*\}", "", question)


def test_every_process_is_scraped() -> None:
    jobs = yaml.safe_load((PROMETHEUS / "prometheus.yml").read_text())["scrape_configs"]
    [portal] = [job for job in jobs if job["job_name"] == "portal"]
    running = [process.name for process in deployed() if not process.task]
    targets = [f"{name}:{METRICS_PORT}" for name in running]
    assert sorted(portal["static_configs"][0]["targets"]) == sorted(targets)
