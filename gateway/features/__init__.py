"""The gateway's features, one package each.

A feature may import only the features listed below it in the `gateway-features` contract of
.importlinter.
"""
