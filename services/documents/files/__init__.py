"""Uploads, quarantine, cached virus scan results and the object store's integrity records.

May import `journal`, `letters`, `inspection`, `surveys` and the service's shared packages.
"""
