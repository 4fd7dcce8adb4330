chapters:
  - {slug: sende-inn, portal: contractor, group: apply, position: 10}
help:
  contractor:
    /saker/ny: sende-inn
    /saker/{case_id}/kvittering: finne-saker#nar-far-vi-svar
    /saker/{case_id}/oppsummering: sende-inn#se-over-og-send
    /saker/{case_id}/skjema/{key}: sende-inn#fyll-ut-skjemaet
    /saker/{case_id}/utkastversjoner: sende-inn#fyll-ut-skjemaet
