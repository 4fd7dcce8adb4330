menu:
  - href: /journal
    label: journals.title
    group: archive
    position: 140
    roles: [archivist, caseworker, approver, auditor]
chapters:
  - {slug: vedlegg, portal: contractor, group: apply, position: 20}
  - {slug: dokumenter, portal: operator, group: cases, position: 30}
help:
  operator:
    /journal: dokumenter#journalen-pa-tvers-av-saker
    /saker/{case_id}/dokumenter/nytt: dokumenter#legg-til-et-dokument
    /saker/{case_id}/dokumenter/{document_id}/sladd: dokumenter#skjerm-et-dokument
    /saker/{case_id}/dokumenter/{document_id}: dokumenter#skjerm-et-dokument
permissions:
  add_documents_to_any_case: [archivist]
  shield_documents: [caseworker, approver, archivist]
  follow_up_entries: [caseworker, approver, zone_operator, archivist]
