"""A firm's requests for more time on a deadline, and to take over another firm's case.

May import `deficiencies`, `parties` and the layers below them.
"""
