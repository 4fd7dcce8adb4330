help:
  operator:
    /journal/offentlig: dokumenter#offentlig-journal
