"""The price list and the invoice basis. Cases and orders add their charges with `store/fees.py`.

May import `case` and the layers below it.
"""
