chapters:
  - {slug: papirsoknader, portal: operator, group: cases, position: 56, module: staff_cases}
help:
  operator:
    /ny-sak: papirsoknader
    /ny-sak/{code}: papirsoknader
    /saker/{case_id}/fra-sokeren/{action}: papirsoknader#nar-sokeren-sender-noe
    /saker/{case_id}/rett-opplysninger: papirsoknader#rett-en-feil
    /klager-uten-vedtak: papirsoknader#klager
    /brev-til-post: papirsoknader#brev-som-skal-sendes
modules:
  staff_cases: [/ny-sak*]
permissions:
  post_letters: [caseworker, approver, archivist]
