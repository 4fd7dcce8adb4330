"""The utility's map layers: importing them, and who sees which part.

The documents service reads the files and the gateway fetches WMS pictures. It may import `case` and
the shared folders below it.
"""
