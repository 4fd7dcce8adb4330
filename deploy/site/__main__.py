"""Run `entreprenorportalen site`, which starts this module once `.venv` is installed."""

import sys

from deploy.local.failure import CannotStart
from deploy.site.commands import main

if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except CannotStart as error:
        sys.exit(str(error))
