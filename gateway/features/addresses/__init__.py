"""Address and cadastral lookup for forms and API clients.

Imports no other feature.
"""
