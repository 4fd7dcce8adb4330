"""Every malformed file gets a verdict without crashing the inspection process.

`HOSTILE_FILES` sets the count (default 300; 10,000 in `make proofs`) and `SEED` the random seed.
"""

from __future__ import annotations

import os
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from random import Random

import pytest

from services.chassis import clock
from tests.support.hostile_files import HostileFiles, progressive_jpeg
from tests.unit.documents.isolated import end_servers, verdict
from tests.unit.documents.samples import GOOD

FILES = int(os.environ.get("HOSTILE_FILES", "300"))
SEED = os.environ.get("SEED", "20261124")
AT_ONCE = 3


def timed(file: tuple[str, bytes]) -> tuple[str, float]:
    """Return the file's verdict and the seconds it took."""
    began = clock.monotonic()
    return verdict(*file), clock.monotonic() - began


@pytest.mark.timeout(120 + FILES)
def test_every_hostile_file_gets_a_verdict(capsys: pytest.CaptureFixture[str]) -> None:
    hostile = HostileFiles({**GOOD, "progressiv.jpg": progressive_jpeg()}, Random(SEED))
    verdicts, longest = Counter[str](), 0.0
    with ThreadPoolExecutor(AT_ONCE) as readers:
        for _ in range(0, FILES, 100):
            for output, seconds in readers.map(timed, [hostile.next() for _ in range(100)]):
                verdicts[output] += 1
                longest = max(longest, seconds)
    end_servers()
    with capsys.disabled():
        sys.stdout.write(
            f"\nmeasured: {verdicts.total()} hostile files of seed {SEED}, the longest took "
            f"{longest:.2f} s; {dict(verdicts.most_common())}\n"
        )

    assert verdicts.total() == FILES
    assert {"accepted", "unreadable", "type_mismatch"} <= verdicts.keys()
