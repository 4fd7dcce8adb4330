"""The check of the kernel features that confine the parsers."""

import pytest

from deploy.doctor.checks import confinement
from deploy.doctor.runner import texts
from tests.unit.doctor.support import doctor


def test_this_kernel_passes():
    assert doctor("confinement", {}) == ("ok", "")


@pytest.mark.parametrize(("missing", "level"), [("seccomp", "failed"), ("Landlock", "warning")])
def test_a_missing_feature_is_named(missing, level, monkeypatch):
    monkeypatch.setattr(confinement, "missing_features", lambda: [missing])
    (problem,) = confinement.check_confinement()
    assert problem.level == level
    assert f"no {missing}" in texts().text(f"confinement.{problem.code}", "en")
