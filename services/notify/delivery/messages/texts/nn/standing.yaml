standing:
  joined: 'Du er no brukar hos {place}, med rollene: {roles}.'
  roles: 'Rollene dine hos {place} er no: {roles}.'
  locked: 'Du er sperra hos {place} og er logga ut overalt.'
  unlocked: 'Du er ikkje lenger sperra hos {place}.'
  removed: 'Du er ikkje lenger brukar hos {place}. Du er logga ut overalt.'
  left: 'Du har meldt deg ut av {place}. Du er logga ut overalt.'
role:
  firm_admin: brukaradministrator
  applicant: søkjar
  field_worker: feltarbeidar
  reader: lesar
  caseworker: saksbehandlar
  approver: godkjennar
  zone_operator: soneoperatør
  duty_officer: vakt
  editor: redaktør
  firm_registrar: føretaksregistrator
  archivist: arkivar
  administrator: administrator
  auditor: revisor
