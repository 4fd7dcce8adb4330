"""Users' notification preferences and previews of the message templates.

Imports no other feature.
"""
