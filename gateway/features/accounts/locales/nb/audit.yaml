role_history:
  title: Roller på en dag
  lead: Hvem som hadde hvilken rolle i løpet av dagen. En låst eller stengt konto har ingen roller.
  day: Dag
  show: Vis
  current: Har rollen ennå
  none: Ingen hadde en rolle denne dagen.
  column:
    name: Navn
    role: Rolle
    since: Fra
    until: Til
    granted_by: Gitt av
audit:
  export: Last ned som CSV
  column:
    at: Tid
    action: Handling
    actor: Hvem
    firm: Foretak
    subject: Gjelder
    details: Opplysninger
    service: Del av portalen
    tag: Kode
    chain: Kjede
    position: Post
    hash: Kontrollsum (SHA-256)
    facts: Lagrede data
    integrity: Kontroll
