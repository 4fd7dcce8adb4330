chapters:
  - {slug: foresporsler, portal: contractor, group: follow, position: 50}
  - {slug: mer-tid, portal: operator, group: cases, position: 60}
help:
  contractor:
    /saker/{case_id}/mer-tid: foresporsler
    /foresporsler: foresporsler
    /foresporsler/overta: foresporsler
  operator:
    /mer-tid: mer-tid
