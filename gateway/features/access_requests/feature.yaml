menu:
  - href: /innsyn
    label: access.title
    group: archive
    position: 150
    roles: [archivist, caseworker, approver, auditor]
chapters:
  - {slug: innsyn, portal: operator, group: cases, position: 40}
help:
  operator:
    /innsyn: innsyn
    /innsyn/nytt: innsyn
    /innsyn/{request_id}: innsyn
    /innsyn/{request_id}/dokumenter: innsyn
    /innsyn/{request_id}/endre: innsyn
    /innsyn/{request_id}/svar: innsyn
permissions:
  answer_access_requests: [archivist, caseworker, approver]
  read_access_requests: [archivist, caseworker, approver, auditor]
