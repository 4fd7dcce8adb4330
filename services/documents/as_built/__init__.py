"""The comparison of surveys with their permit, and the package of approved as-built data.

May import `journal`, `inspection`, `surveys` and the service's shared packages.
"""
