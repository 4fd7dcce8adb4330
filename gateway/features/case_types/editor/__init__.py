"""The form editor: pages that change a case type's draft one part at a time.

A draft is plain data in the structure of the YAML format. Each form changes only the keys for
which it has controls, so everything else in the definition is retained.
"""
