"""Requests for access to documents (innsyn): registration, decisions per document and the answer.

Imports `journal` for shielding and the audit of reads, and `letters` for typesetting.
"""
