"""Folders for the servers, which run under users of their own when we are root."""

import ctypes
import hashlib
import os
import pwd
import shutil
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from deploy.local.paths import OURS_ALONE, DataFolder

PASS_THROUGH = 0o001
_LIBC = ctypes.CDLL(None)
_CLONE_NEWNS, _MS_BIND, _MS_REC, _MS_SLAVE = 0x20000, 0x1000, 0x4000, 0x80000


@dataclass(frozen=True)
class Home:
    """A server's folder and the user it runs as; None is the user who typed the command."""

    path: Path
    user: str | None
    moved: bool

    def own(self, *paths: Path) -> None:
        """Hand files that we wrote to the server's user."""
        if self.user is not None:
            for path in paths:
                shutil.chown(path, self.user, pwd.getpwnam(self.user).pw_gid)

    def folder(self, *names: str) -> Path:
        """A private folder below this home, made when missing."""
        path = self.path.joinpath(*names)
        path.mkdir(mode=OURS_ALONE, parents=True, exist_ok=True)
        self.own(path)
        return path

    def write(self, name: str, content: str | bytes) -> Path:
        """Write a file that only the server's user may read."""
        path = self.path / name
        with os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as file:
            file.write(content.encode() if isinstance(content, str) else content)
        path.chmod(0o600)
        self.own(path)
        return path


def others_may_pass(folder: Path) -> bool:
    """True when any user may walk through the folder and all above it."""
    return all(place.stat().st_mode & PASS_THROUGH for place in (folder, *folder.parents))


def fallback(data: DataFolder, user: str) -> Path:
    """The last resort for a server that cannot reach the data folder: a folder in its own home."""
    mark = hashlib.sha256(str(data.root).encode()).hexdigest()[:12]
    return Path(pwd.getpwnam(user).pw_dir) / f"entreprenorportalen-{mark}"


def home_of(data: DataFolder, server: str, user: str) -> Home:
    """Create the folder of a server. Under root the server runs as `user`, who must reach it.

    A closed parent such as /root is never opened. The folder is then mounted on the user's home
    directory, visibly only to our own processes. Without the right to mount, or if the instance
    already has data there, the `fallback` folder is used and `moved` is true.
    """
    folder = data.root / server
    if os.geteuid() != 0 or not _exists(user):
        home = Home(folder, None, moved=False)
    elif others_may_pass(data.root):
        home = Home(folder, user, moved=False)
    elif not fallback(data, user).exists() and _mount(folder, fallback(data, user).parent):
        home = Home(fallback(data, user).parent, user, moved=False)
    else:
        home = Home(fallback(data, user), user, moved=True)
    home.folder()
    return home


def _mount(folder: Path, target: Path) -> bool:
    if not _has_own_mounts():
        return False
    folder.mkdir(mode=OURS_ALONE, exist_ok=True)
    return bool(_LIBC.mount(bytes(folder), bytes(target), None, _MS_BIND, None) == 0)


@cache
def _has_own_mounts() -> bool:
    """Enter a private mount namespace. Threads and processes started from here on share it."""
    if _LIBC.unshare(_CLONE_NEWNS) != 0:
        return False
    return bool(_LIBC.mount(None, b"/", None, _MS_REC | _MS_SLAVE, None) == 0)


def remove_moved(data: DataFolder) -> None:
    """Delete what an instance kept outside its data folder; for instances that are thrown away."""
    for user in ("postgres", "rabbitmq", "clamav"):
        if os.geteuid() == 0 and _exists(user):
            shutil.rmtree(fallback(data, user), ignore_errors=True)


def _exists(user: str) -> bool:
    try:
        pwd.getpwnam(user)
    except KeyError:
        return False
    return True
