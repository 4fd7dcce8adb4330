"""`entreprenorportalen doctor`: check an installation's servers and providers.

Each check runs in its own subprocess with the environment of a portal process, so it uses the same
settings and credentials, and works while that process is down.

To add a check, write a generator of `Problem`s in `checks/<area>.py` and list it in `registry.py`.
Its texts are `<check>.title` and `<check>.<code>` in `locales/<language>/<area>.yaml`; each names
the setting to change. `tests/unit/doctor/support.py` runs a check with planted settings.
"""
