"""The containers and `make` targets that the operator's pages name exist."""

from __future__ import annotations

import re
import shlex
from typing import Any

import pytest
import yaml

from deploy.local.paths import ROOT
from tests.support.documentation import SITE_PAGES, text_of

PAGE = text_of(*SITE_PAGES).replace("\\\n", " ")
COMPOSE: dict[str, Any] = yaml.safe_load((ROOT / "deploy" / "compose.yaml").read_text())
COMMANDS = re.findall(r"^\./entreprenorportalen site compose (.+)$", PAGE, re.M)
assert COMMANDS, "without commands, pytest would skip the test"
TAKES_A_VALUE = ("-v", "--env", "-e")


@pytest.mark.parametrize("command", sorted(set(COMMANDS)))
def test_named_containers_exist(command: str) -> None:
    """`run` and `exec` name one container; the remaining words are its arguments."""
    action, *words = shlex.split(command)
    names = [
        word
        for before, word in zip([action, *words], words, strict=False)
        if not word.startswith("-") and before not in TAKES_A_VALUE
    ]
    assert set(names[:1] if action in ("run", "exec") else names) <= set(COMPOSE["services"])


def test_named_make_targets_exist() -> None:
    known = set(re.findall(r"^([\w-]+):", (ROOT / "Makefile").read_text(), re.M))
    requested = set(re.findall(r"`make ([\w-]+)", PAGE))
    assert {"backup", "restore", "follow", "images"} <= requested <= known
