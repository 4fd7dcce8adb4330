help:
  operator:
    /kassasjon: dokumenter#kassasjon
permissions:
  read_retention_rules: [archivist, administrator, auditor]
