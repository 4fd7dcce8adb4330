"""Tools that run the portal on one machine: installer, supervisor, control socket and test bed.

`python3 -m deploy.local up` needs only the system Python. It installs everything else and then
continues inside `.venv`.
"""
