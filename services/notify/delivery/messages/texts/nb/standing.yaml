standing:
  joined: 'Du er nå bruker hos {place}, med rollene: {roles}.'
  roles: 'Rollene dine hos {place} er nå: {roles}.'
  locked: 'Du er sperret hos {place} og er logget ut overalt.'
  unlocked: 'Du er ikke lenger sperret hos {place}.'
  removed: 'Du er ikke lenger bruker hos {place}. Du er logget ut overalt.'
  left: 'Du har meldt deg ut av {place}. Du er logget ut overalt.'
role:
  firm_admin: brukeradministrator
  applicant: søker
  field_worker: feltarbeider
  reader: leser
  caseworker: saksbehandler
  approver: godkjenner
  zone_operator: soneoperatør
  duty_officer: vakt
  editor: redaktør
  firm_registrar: foretaksregistrator
  archivist: arkivar
  administrator: administrator
  auditor: revisor
