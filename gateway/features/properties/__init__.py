"""The property page: everything on one gnr/bnr, on a timeline and a map.

Imports `addresses`.
"""
