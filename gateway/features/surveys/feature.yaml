help:
  contractor:
    /sjekk-innmaling: vedlegg#innmaling
