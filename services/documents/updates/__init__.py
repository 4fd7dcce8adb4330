"""Event handlers that update read models, queue letters and remove files for other services.

May import `previews`, `files`, `journal`, `letters`, `inspection`, `surveys` and the service's
shared packages.
"""
