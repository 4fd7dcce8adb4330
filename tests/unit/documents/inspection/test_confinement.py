"""A parser does not run unconfined because the kernel refused a restriction."""

from __future__ import annotations

from unittest.mock import Mock

import pytest

from services.documents.inspection import confinement, private_memory


@pytest.fixture
def libc(monkeypatch: pytest.MonkeyPatch) -> Mock:
    """A fake C library whose calls fail, so that the test process is never restricted."""
    fake = Mock(prctl=Mock(return_value=-1), syscall=Mock(return_value=-1))
    monkeypatch.setattr(confinement, "_LIBC", fake)
    monkeypatch.setattr(private_memory, "ctypes", Mock(CDLL=lambda _: fake))
    return fake


@pytest.mark.parametrize(("results", "named"), [([-1, 0], "no_new_privs"), ([0, -1], "seccomp")])
def test_failure_to_block_the_network_is_raised(libc, results, named):
    libc.prctl.side_effect = results
    with pytest.raises(OSError, match=named):
        confinement.block_network()


def test_failure_to_restrict_file_access_is_raised(libc, tmp_path):
    with pytest.raises(OSError, match="Landlock"):
        confinement.restrict_file_access([], tmp_path, tmp_path)


def test_failure_to_protect_the_memory_is_raised(libc):
    with pytest.raises(OSError, match="non-dumpable"):
        private_memory.keep_memory_private()
