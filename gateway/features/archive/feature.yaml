menu:
  - href: /arkiv
    label: archive.title
    group: archive
    position: 160
    roles: [archivist, administrator, auditor]
help:
  operator:
    /arkiv: dokumenter#arkivet
    /arkiv/oppsett: dokumenter#arkivet
    /arkiv/poster/{document_id}: dokumenter#arkivet
