"""The delivery queue, message templates, providers and inbound mail.

May import directory, settings and domain. Incidents plugs in through `paging`.
"""
