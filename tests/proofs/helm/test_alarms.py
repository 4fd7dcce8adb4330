"""The chart's alarms are those of Compose, limited to the release's namespace."""

from __future__ import annotations

import json
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest

from tests.proofs.helm.release import Release, output_of
from tests.unit.local.test_alarms import CASES, RULES, checked

pytestmark = [pytest.mark.proof, pytest.mark.timeout(600)]


def case_in(namespace: str, alarm: str, *, fires: bool) -> dict[str, Any]:
    """Return the alarm's promtool test, with its series in a namespace."""
    test = checked(alarm, CASES[alarm])
    for each in test["input_series"]:
        metric, _, labels = each["series"].partition("{")
        each["series"] = f'{metric}{{namespace="{namespace}"{"," + labels if labels else "}"}'
    for step in test["alert_rule_test"]:
        step["exp_alerts"] = step["exp_alerts"] if fires else []
        for alert in step["exp_alerts"]:
            alert["exp_labels"] = alert["exp_labels"] | {"namespace": namespace}
    return test


def test_every_alarm_fires_for_its_own_namespace_only(
    with_operators: Release, tmp_path: Path
) -> None:
    if shutil.which("promtool") is None:
        pytest.skip("Debian's prometheus is not installed")
    [rules] = with_operators.of_kind("PrometheusRule").values()
    rendered = {each["alert"]: each for group in rules["spec"]["groups"] for each in group["rules"]}
    assert set(rendered) == set(RULES)
    # One file for each rule, because promtool evaluates all of a file's rules in every test.
    for alarm, rule in rendered.items():
        groups = [{"name": alarm, "rules": [rule]}]
        (tmp_path / f"{alarm}.rules").write_text(json.dumps({"groups": groups}))
        tests = [
            case_in(with_operators.namespace, alarm, fires=True),
            case_in("another-application", alarm, fires=False),
        ]
        (tmp_path / alarm).write_text(
            json.dumps({"rule_files": [f"{alarm}.rules"], "tests": tests})
        )

    command = ["promtool", "test", "rules", *rendered]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert "SUCCESS" in output_of(done)
