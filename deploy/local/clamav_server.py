"""A private ClamAV daemon on loopback, with a small signature database for tests."""

import shutil

from deploy.clamav.signatures import signature_base
from deploy.local.child import Launch
from deploy.local.logs import Console
from deploy.local.paths import ROOT, DataFolder
from deploy.local.probes import listening
from deploy.local.server_files import CLAMD
from deploy.local.server_folders import Home, home_of

NAME = "clamav"
SETTINGS = ROOT / "deploy" / "clamav"
UNSCANNABLE_SIGNATURES = "unseen.ndb"


class ClamavServer:
    """The ClamAV daemon of one instance."""

    def __init__(self, data: DataFolder, port: int, console: Console) -> None:
        self.home: Home = home_of(data, NAME, NAME)
        self.port = port
        if self.home.moved:
            console.say(
                f"{data.root} is not accessible to user {NAME}; its files are in {self.home.path}"
            )

    def write_settings(self) -> None:
        """Write the configuration and signatures, and delete leftover temporary files."""
        shutil.rmtree(self.home.path / "scanning", ignore_errors=True)
        self.home.folder("signatures")
        self.home.write("signatures/daily.cud", signature_base())
        self.home.write(
            f"signatures/{UNSCANNABLE_SIGNATURES}", (SETTINGS / UNSCANNABLE_SIGNATURES).read_text()
        )
        self.home.write(
            "clamd.conf",
            f"{(SETTINGS / 'clamd.conf').read_text()}"
            "TCPAddr 127.0.0.1\n"
            f"TCPSocket {self.port}\n"
            f"DatabaseDirectory {self.home.path / 'signatures'}\n"
            f"TemporaryDirectory {self.home.folder('scanning')}\n",
        )

    def launch(self) -> Launch:
        """Return how to start clamd, at low priority so that long scans do not delay requests."""
        return Launch(
            name=NAME,
            command=("nice", str(CLAMD), f"--config-file={self.home.path / 'clamd.conf'}"),
            environment={"PATH": "/usr/bin:/bin", "LANG": "C.UTF-8"},
            ready=listening(self.port),
            port=self.port,
            user=self.home.user,
            folder=self.home.path,
            grace=3,
            quiet=True,
        )
