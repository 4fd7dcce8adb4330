help:
  operator:
    /kassasjon: dokumenter#kassasjon
