help:
  operator:
    /journal/offentlig: dokumenter#offentlig-journal
permissions:
  publish_journal: [archivist, administrator]
