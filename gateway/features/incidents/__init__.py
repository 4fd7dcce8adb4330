"""Emergency reports and the duty centre's incident handling, board and logs.

Imports no other feature.
"""
