"""`make proofs`: run the tests of each guarantee at full size and print the verdicts.

`PROOFS=broker,backup` selects proofs by name. `SEED` and the variables in `FULL_SIZE` can be
overridden in the environment. Results are stored in `results/proofs.json` in the data folder.
"""

from __future__ import annotations

import os
import subprocess
import sys

from deploy.local.paths import ROOT
from services.chassis import clock
from tests.proofs.ledger import PROOFS, Proof
from tests.support.runs import selected, store_results

SEED = os.environ.get("SEED", "20261124")
FULL_SIZE = {
    "ATTACK_SECONDS": "600",
    "ROUNDS": "10",
    "EVERY_HOURS": "1",
    "ARRIVALS": "60",
    "EVERYBODY": "1",
    "HOSTILE_FILES": "10000",
    "BESIDE": "1000",
    "HOSTILE_PAGES": "150",
    "HOSTILE_OFFICE": "50",
    "HOSTILE_SURVEYS": "1000",
    "INTERRUPTED": "200",
    "REPORTS": "1000",
    "SUBMISSIONS": "1000",
    "FEED_CASES": "1000",
    "ARCHIVED_CASES": "1000",
    "LIVES": "2000",
    "RINGS": "60",
    "MORNINGS": "40",
    "UPGRADE": "1",
    "MAIL_OUTAGE_SECONDS": "600",
    "CALLBACKS": "10000",
    "FAULTS": "all",
    "EMERGENCIES": "50",
}
"""Sizes that replace the small defaults of the ordinary suite; see docs/reliability.md."""
MEASURED = "measured: "
"""A line that a test prints with this prefix becomes part of the result."""


def selection(proof: Proof) -> list[str]:
    """Return pytest's arguments. The last proof gets the marked tests that no other one runs."""
    *named, remainder = PROOFS
    if proof is not remainder:
        return list(proof.tests)
    ignored = [f"--ignore={test}" for each in named for test in each.tests]
    return [*proof.tests, "-m", "proof", *ignored]


def run(proof: Proof) -> tuple[bool, str]:
    """Return whether the proof holds, and pytest's summary line with the measurements."""
    hypothesis = ("--hypothesis-profile=proofs", f"--hypothesis-seed={SEED}")
    lines = []
    with subprocess.Popen(
        [sys.executable, "-m", "pytest", "-q", *hypothesis, *selection(proof)],
        cwd=ROOT,
        env={**FULL_SIZE, "SEED": SEED, **os.environ},
        stdout=subprocess.PIPE,
        text=True,
    ) as pytest:
        for line in filter(None, map(str.rstrip, pytest.stdout or ())):
            lines.append(line)
            if line.startswith(MEASURED):
                sys.stderr.write(f"{line}\n")  # progress during a long proof
    if pytest.returncode:
        sys.stdout.write("\n".join(lines) + "\n")  # whole: the instance's logs are deleted
    measured = [line for line in lines if line.startswith(MEASURED)]
    holds = pytest.returncode == 0 and " passed" in lines[-1]  # 0 also if every test is skipped
    return holds, "; ".join([*lines[-1:], *measured])


def chosen() -> list[Proof]:
    """Return the proofs that `PROOFS` selects."""
    by_name = {proof.name: proof for proof in PROOFS}
    return [by_name[name] for name in selected("PROOFS", list(by_name))]


def main() -> int:
    """Run the selected proofs; return 1 if any fails."""
    all_hold = True
    for proof in chosen():
        holds, summary = run(proof)
        all_hold = all_hold and holds
        sys.stdout.write(
            f"{proof.name} {'holds' if holds else 'FAILS'}: {proof.claim} | {summary}\n"
        )
        result = {
            "claim": proof.claim,
            "holds": holds,
            "summary": summary,
            "seed": SEED,
            "at": clock.now().isoformat(timespec="seconds"),
        }
        file = store_results("proofs.json", {proof.name: result})
    sys.stdout.write(f"Results: {file}\n")
    return 0 if all_hold else 1


if __name__ == "__main__":
    sys.exit(main())
