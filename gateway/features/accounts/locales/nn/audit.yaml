role_history:
  title: Roller på ein dag
  lead: Kven som hadde kva rolle i løpet av dagen. Ein låst eller stengd konto har ingen roller.
  day: Dag
  show: Vis
  current: Har rolla enno
  none: Ingen hadde ei rolle denne dagen.
  column:
    name: Namn
    role: Rolle
    since: Frå
    until: Til
    granted_by: Gjeven av
audit:
  export: Last ned som CSV
  column:
    at: Tid
    action: Handling
    actor: Kven
    firm: Føretak
    subject: Gjeld
    details: Opplysningar
    service: Del av portalen
    tag: Kode
    chain: Kjede
    position: Post
    hash: Kontrollsum (SHA-256)
    facts: Lagra data
    integrity: Kontroll
