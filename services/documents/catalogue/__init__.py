"""Reference data loaded from YAML: file formats, document kinds, legal bases and survey rules."""
