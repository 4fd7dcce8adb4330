"""Case type definitions: loads and validates the YAML, and builds forms, validation and JSON Schema
from it.

Shared by all features of the service. May import only `domain` and `contract`.
"""
