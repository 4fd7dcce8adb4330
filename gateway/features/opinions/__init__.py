"""Internal opinions on cases, and the units that give them.

Imports no other feature.
"""
