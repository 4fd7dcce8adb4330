"""Tools that run the portal on one machine: installer, supervisor, control socket and test bed.

`python3 -m deploy.local up` needs only Python itself. It installs everything else and then
continues inside `.venv`.
"""

import sys

# Checked first, because an earlier Python cannot compile the other modules.
if sys.version_info < (3, 15):  # noqa: UP036 - for a clear error
    sys.exit(f"Python 3.15 or newer is needed; {sys.executable} is {sys.version.split()[0]}.")
