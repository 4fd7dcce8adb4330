"""The checks and preparation that local commands run before starting anything."""

import json
import os
from pathlib import Path

import pytest

from deploy.local import debian, setup, venv
from deploy.local.__main__ import dependencies_of, port_setting
from deploy.local.failure import CannotStart
from deploy.local.paths import DataFolder
from deploy.local.processes import PROCESSES
from deploy.local.ready_block import ready_block
from deploy.local.running import instance_lock, running_pid, stop_running
from deploy.local.server_folders import is_traversable
from deploy.local.settings import Instance
from deploy.local.up import Options
from deploy.postgres.roles import DATABASES, grant_statements, role_statements


def test_missing_package_is_reported_to_a_non_root_user(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    packages = (debian.Package("there", lambda: True), debian.Package("gone", lambda: False))
    with pytest.raises(CannotStart, match=r"missing: gone\. As root: apt-get update"):
        debian.install(packages)


@pytest.fixture
def installed(monkeypatch: pytest.MonkeyPatch) -> list[debian.Package]:
    """Record the Debian packages requested while preparing a command."""
    requested: list[debian.Package] = []
    monkeypatch.setattr(debian, "install", requested.extend)
    monkeypatch.setattr(setup, "IN_CHECKOUT", False)
    return requested


@pytest.mark.parametrize(
    ("command", "rest", "added"),
    [
        ("up", [], set()),
        ("test", [], set()),
        ("test", ["tests/unit/cases", "-k", "browser"], set()),
        ("test", ["tests/browser"], {"chromium-headless-shell"}),
        ("test-system", [], {"chromium-headless-shell"}),
        ("proofs", [], {"chromium-headless-shell", "radosgw"}),
    ],
)
def test_a_command_installs_only_the_packages_it_needs(
    installed: list[debian.Package], command: str, rest: list[str], added: set[str]
) -> None:
    setup.prepare(dependencies_of(command, rest))

    more = {package.name for package in set(installed) - set(debian.TO_RUN)}
    assert set(debian.TO_RUN) <= set(installed)
    assert more & {"chromium-headless-shell", "radosgw"} == added
    assert bool(more) == bool(added)


def test_without_root_a_missing_optional_package_is_only_reported(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    monkeypatch.setattr(debian, "OFFICE", (debian.Package("soffice", lambda: False),))

    debian.install_optional_in_background(tmp_path / "apt.log")

    text = capsys.readouterr().out
    assert "missing: soffice" in text
    assert "Until then text documents and spreadsheets have no preview" in text


@pytest.fixture
def environment(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[list[str]]:
    """Provide a source tree with nothing installed, and record the install commands."""
    ran: list[list[str]] = []
    for lock in ("requirements.lock", "requirements-dev.lock"):
        (tmp_path / lock).write_text(lock)
    folder = tmp_path / ".venv"
    monkeypatch.setattr(venv, "VENV", folder)
    monkeypatch.setattr(venv, "PYTHON", folder / "python")
    monkeypatch.setattr(venv, "STAMP", tmp_path / ".venv" / "installed.json")
    monkeypatch.setattr(venv, "LOCK_TO_RUN", tmp_path / "requirements.lock")
    monkeypatch.setattr(venv, "LOCK_TO_TEST", tmp_path / "requirements-dev.lock")

    def pretend(command: list[str], _: str) -> None:
        ran.append(command)
        folder.mkdir(exist_ok=True)
        (folder / "python").touch()

    monkeypatch.setattr(venv, "_run", pretend)
    return ran


def steps(ran: list[list[str]]) -> list[str]:
    return [Path(command[-1]).name for command in ran]


def test_packages_are_installed_once(environment: list[list[str]]) -> None:
    venv.ensure(for_tests=False)
    venv.ensure(for_tests=False)
    assert steps(environment) == [".venv", "requirements.lock"]
    assert all("--require-hashes" in command for command in environment if "pip" in command)


def test_the_test_packages_serve_for_running_too(environment: list[list[str]]) -> None:
    venv.ensure(for_tests=True)
    venv.ensure(for_tests=False)
    assert steps(environment) == [".venv", "requirements-dev.lock"]


def test_a_changed_lock_file_is_installed_on_top(environment: list[list[str]]) -> None:
    venv.ensure(for_tests=False)
    venv.LOCK_TO_RUN.write_text("changed")
    venv.ensure(for_tests=False)
    assert steps(environment) == [".venv", "requirements.lock", "requirements.lock"]


def test_half_built_environment_is_rebuilt(environment: list[list[str]]) -> None:
    venv.STAMP.parent.mkdir()
    (venv.STAMP.parent / "python").touch()
    venv.ensure(for_tests=False)
    assert steps(environment) == [".venv", "requirements.lock"]
    assert "--clear" in environment[0]


def test_one_instance_per_data_folder(data: DataFolder) -> None:
    with instance_lock(data):
        assert running_pid(data) == os.getpid()
        with pytest.raises(CannotStart, match="already running"), instance_lock(data):
            pass
    assert running_pid(data) is None


def test_stale_pid_is_not_signalled(data: DataFolder) -> None:
    """The supervisor was killed and another process has reused its pid."""
    data.supervisor.write_text(json.dumps({"pid": os.getpid(), "born": "1"}))
    data.lock.touch()
    assert not stop_running(data)
    with instance_lock(data):
        data.supervisor.write_text(json.dumps({"pid": os.getpid(), "born": "1"}))
        assert not stop_running(data)


@pytest.mark.parametrize("nonsense", ["http", "0", "70000", "-1"])
def test_invalid_port_is_refused(nonsense: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PORT", nonsense)
    with pytest.raises(CannotStart, match="PORT must be a port number"):
        port_setting("PORT", 8000)


def test_an_empty_setting_means_the_default(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PORT", "")
    assert port_setting("PORT", 8000) == 8000


def test_unknown_process_name_is_refused(data: DataFolder) -> None:
    with pytest.raises(CannotStart, match="no process called kases"):
        Options(data, 8000, 8025, only=("kases",)).check()


def test_untraversable_folder_is_detected(tmp_path: Path) -> None:
    inner = tmp_path / "closed" / "inner"
    inner.mkdir(parents=True)
    (tmp_path / "closed").chmod(0o700)
    assert not is_traversable(inner)


def test_the_ready_lines_name_both_portals_and_the_sandbox(instance: Instance) -> None:
    block = ready_block(instance, PROCESSES, 12.3)
    for words in (instance.public_url, instance.operator_url, instance.sandbox_url):
        assert words in block


@pytest.mark.parametrize("database", DATABASES)
def test_runtime_role_gets_only_row_privileges(database: str) -> None:
    to_runtime = [line for line in grant_statements(database) if line.endswith(f" TO {database}")]
    given = " ".join(to_runtime).replace("ALTER DEFAULT PRIVILEGES", "")
    assert "SELECT, INSERT, UPDATE, DELETE ON TABLES" in given
    for word in ("CREATE", "TRUNCATE", "REFERENCES", "TRIGGER", "ALL", "OWNER"):
        assert word not in given


def test_every_runtime_role_has_timeouts() -> None:
    passwords = {"cases": "a", "cases_owner": "b"}
    statements = " ".join(role_statements("cases", passwords))
    for limit in ("statement_timeout", "lock_timeout", "idle_in_transaction_session_timeout"):
        assert f"ALTER ROLE cases SET {limit}" in statements
