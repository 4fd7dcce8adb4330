help:
  operator:
    /sok: ansatt#startsiden-og-menyen
