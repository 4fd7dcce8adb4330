"""Which tests each command runs. Standard library only."""

from collections.abc import Sequence

MAIN_JOB = "tests/journeys/test_main_job_api.py"
SYSTEM_FOLDERS = ("tests/journeys", "tests/wire", "tests/proofs", "tests/browser")
"""The browser tests come last: their files are short, so the workers finish together."""
WHOLE_PORTAL = ("tests/storage/lives", "tests/storage/journeys")
"""The storage tests that run the gateway and all services. `make test` leaves them out."""
TIERS = {
    "test": (
        *(MAIN_JOB, "tests/storage", "tests/unit", "tests/support"),
        *(f"--ignore={folder}" for folder in WHOLE_PORTAL),
        *("-m", "not proof and not slow"),
    ),
    "test-system": (*SYSTEM_FOLDERS, "-m", "not proof"),
}
"""The pytest arguments of each tier. `make check` runs the remaining folder, `architecture`."""


def names_tests(arguments: Sequence[str]) -> bool:
    """Return whether pytest arguments name tests by path, rather than being options only."""
    return any(each.removeprefix("./").partition("/")[0] == "tests" for each in arguments)


def names_system_tests(arguments: Sequence[str]) -> bool:
    """Return whether pytest arguments name a path among the system tests."""
    return any(each.removeprefix("./").startswith(SYSTEM_FOLDERS) for each in arguments)
