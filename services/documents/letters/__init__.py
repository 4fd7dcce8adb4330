"""The utility's letters and the printed manual, rendered as tagged PDF in three languages.

May import `inspection`, `surveys` and the service's shared packages.
"""
