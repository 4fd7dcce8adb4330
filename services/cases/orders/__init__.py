"""Work orders on the public network: booking, planning, order rules and the calendar.

May import `case`, `store` and the layers below them, but no other feature.
"""
