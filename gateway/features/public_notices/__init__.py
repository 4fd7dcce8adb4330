"""Public notices about the water supply, such as closures and boil-water notices.

Imports the `addresses` and `home` features.
"""
