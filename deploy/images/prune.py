"""`python prune.py PYPROJECT GROUP`: uninstall the packages that a dependency group does not need.

It runs during an image build, with the interpreter of the environment that it prunes.
"""

import subprocess
import sys
import tomllib
from importlib import metadata
from pathlib import Path

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name


def members(pyproject: Path, group: str) -> set[str]:
    """Return the packages of a dependency group and of the groups that it includes."""
    names: set[str] = set()
    for entry in tomllib.loads(pyproject.read_text())["dependency-groups"][group]:
        names |= {entry} if isinstance(entry, str) else members(pyproject, entry["include-group"])
    return names


def with_requirements(names: set[str]) -> set[str]:
    """Return the packages and their transitive requirements, as installed."""
    seen: set[tuple[str, str]] = set()
    waiting = [(name, "") for name in names]
    while waiting:
        name, extra = waiting.pop()
        if (name, extra) in seen:
            continue
        seen.add((name, extra))
        for needed in map(Requirement, metadata.requires(name) or []):
            if needed.marker is None or needed.marker.evaluate({"extra": extra}):
                waiting += [(canonicalize_name(needed.name), each) for each in ("", *needed.extras)]
    return {name for name, _ in seen}


def main(pyproject: str, group: str) -> None:
    """Uninstall every package that the group does not need, including pip."""
    installed = {canonicalize_name(each.name) for each in metadata.distributions()}
    spare = sorted(installed - with_requirements(members(Path(pyproject), group)))
    subprocess.run([sys.executable, "-m", "pip", "uninstall", "--yes", "-q", *spare], check=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
