"""Internal opinions: a caseworker asks another unit of the utility about a case.

Requests and answers change neither the case's history nor its version, which the firm can see.
May import `case`, `store` and the layers below them, but no other feature.
"""
