"""The commands for installing, backing up and operating, run as a reader types them."""

from __future__ import annotations

import os
import re
import signal
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress

from deploy.local.paths import ROOT
from deploy.local.running import STOP_TIMEOUT
from tests.support.documentation import SITE_PAGES, examples, text_of

INLINE = re.compile(r"`((?:make|git|docker|entreprenorportalen|BACKUPS=\S{1,40}) [^`]+)`")


def commands() -> list[str]:
    """Return each command once: the lines of the pages' shell blocks, then the inline ones."""
    blocks = (block for page in SITE_PAGES for block in examples(page, "sh"))
    lines = "".join(blocks).replace("\\\n", " ").splitlines()
    inline = INLINE.findall(text_of(*SITE_PAGES))
    return list(dict.fromkeys(" ".join(command.split()) for command in [*lines, *inline]))


class Typed:
    """Runs documented commands by prefix and records them in `tried`.

    `own` maps the page's example values to real ones.
    """

    def __init__(self, environment: Mapping[str, str], own: Mapping[str, str]) -> None:
        self.own = dict(own)
        self.tried: set[str] = set()
        self._environment = {**os.environ, **environment}

    def run(self, beginning: str) -> str:
        """Return the command's output; fail if it is undocumented or exits with an error."""
        status, output = self.request(beginning)
        assert status == 0, f"{beginning}: {output}"
        return output

    def request(self, beginning: str) -> tuple[int, str]:
        """Return the command's exit status and output."""
        command = self._find(beginning)
        done = subprocess.run(
            self._script(command),
            cwd=ROOT,
            env=self._environment,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
        return done.returncode, done.stdout

    @contextmanager
    def running(self, beginning: str) -> Iterator[None]:
        """Start a long-running command that another command in the block must stop."""
        process = subprocess.Popen(
            self._script(self._find(beginning)),
            cwd=ROOT,
            env=self._environment,
            stdout=subprocess.DEVNULL,
            start_new_session=True,
        )
        try:
            yield
            assert process.wait(STOP_TIMEOUT) == 0
        finally:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGTERM)
            process.wait()

    def _find(self, beginning: str) -> str:
        found = [each for each in commands() if each.startswith(beginning)]
        assert found, f"the manual does not say `{beginning}`"
        command = beginning if beginning in found else found[0]
        self.tried.add(command)
        for example, own in self.own.items():
            command = command.replace(example, own)
        return command

    def _script(self, command: str) -> list[str]:
        return ["bash", "-c", command]
