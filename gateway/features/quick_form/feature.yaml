chapters:
  - {slug: vannmaler, portal: contractor, group: apply, position: 80}
help:
  contractor:
    /saker/ny/{code}/rask: vannmaler#meld-et-malerbytte-pa-en-side
    /saker/{case_id}/rask: vannmaler#meld-et-malerbytte-pa-en-side
