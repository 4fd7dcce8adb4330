"""Validation, virus scanning, conversion and rendering of untrusted files.

`inspect.py` lists the validation steps, `fork_server.py` runs them in a sandboxed process per file,
and `virus_scanner.py` is the ClamAV client. May import `surveys` and the service's shared packages.
"""
