"""`python3 -m deploy.images SITE FOLDER`: generate the files that `deploy/compose.yaml` reads.

SITE holds the site's own settings (`NAME=value` lines, see `site_settings.py`). Secrets and keys
are generated once and stored in FOLDER. Run the command again after changing SITE.
"""

import sys
from pathlib import Path

from deploy.local import venv
from deploy.local.failure import CannotStart
from deploy.local.paths import DataFolder
from deploy.local.setup import go_on_as
from deploy.local.speech import tell


def main() -> int:
    """Generate the site's files and return the exit status."""
    if len(sys.argv) != 3:
        tell("usage: python3 -m deploy.images SITE FOLDER")
        return 2
    try:
        venv.ensure(for_tests=False)
        go_on_as("deploy.images")
        from deploy.images.site_files import write  # needs the packages in .venv

        write(Path(sys.argv[1]), DataFolder(Path(sys.argv[2]).resolve()))
    except (CannotStart, OSError) as obstacle:
        tell(str(obstacle))
        return 1
    tell(f"Written to {sys.argv[2]}; it holds secrets.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
