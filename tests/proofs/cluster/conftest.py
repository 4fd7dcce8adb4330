"""The cluster that these checks run on."""

from __future__ import annotations

import os
from collections.abc import Iterator

import pytest

from deploy.local import debian
from deploy.local.description import VARIABLE, Description
from deploy.local.testbed import Testbed
from tests.proofs.test_submissions import Ledgers


@pytest.fixture(scope="module")
def testbed() -> Iterator[Description]:
    """Start a cluster, or use the running one that TESTBED names."""
    if VARIABLE in os.environ:
        yield Description.read()
        return
    debian.install(debian.CLUSTER)
    with Testbed(cluster=True) as cluster:
        yield cluster.here


@pytest.fixture
def ledgers(testbed: Description) -> Iterator[Ledgers]:
    made = Ledgers(testbed)
    yield made
    made.close()
