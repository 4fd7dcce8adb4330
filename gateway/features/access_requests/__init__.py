"""Requests for access to documents (innsyn), which staff register and answer.

Imports the `documents` feature, for its ZIP writer.
"""
