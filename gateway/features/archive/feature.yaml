menu:
  - href: /arkiv
    label: archive.title
    position: 100
    daily: [archivist]
    occasional: [administrator, auditor]
help:
  operator:
    /arkiv: dokumenter#arkivet
    /arkiv/oppsett: dokumenter#arkivet
    /arkiv/poster/{document_id}: dokumenter#arkivet
