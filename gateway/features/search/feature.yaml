chapters:
  - {slug: sok, portal: operator, group: everybody, position: 15}
help:
  operator:
    /sok: sok#dette-finner-soket
