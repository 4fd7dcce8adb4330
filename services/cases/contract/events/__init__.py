"""Events published by the cases service.

Each carries enough data that a consumer need not call back.
"""
