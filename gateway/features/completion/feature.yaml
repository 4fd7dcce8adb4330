chapters:
  - {slug: arbeidet, portal: contractor, group: work, position: 20}
  - {slug: ferdigbrev, portal: contractor, group: work, position: 30}
  - {slug: plikter, portal: contractor, group: work, position: 50}
  - {slug: kontrollere, portal: operator, group: cases, position: 80}
help:
  contractor:
    /plikter: plikter
    /saker/{case_id}/dokumentasjon: arbeidet#lever-dokumentasjon-underveis
    /saker/{case_id}/ferdigbrev: ferdigbrev
    /saker/{case_id}/plikter/{duty_id}: plikter
  operator:
    /dokumentasjon: kontrollere#hvem-skylder-oss-noe
    /plikter: kontrollere#hvem-skylder-oss-noe
