"""Reading of the files of map layers, which the cases service stores.

It may import `inspection` and the shared folders below it.
"""
