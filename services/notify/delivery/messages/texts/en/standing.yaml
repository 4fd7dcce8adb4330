standing:
  joined: 'You are now a user at {place}, with these roles: {roles}.'
  roles: 'Your roles at {place} are now: {roles}.'
  locked: 'You are locked out at {place} and have been logged out everywhere.'
  unlocked: 'You are no longer locked out at {place}.'
  removed: 'You are no longer a user at {place}. You have been logged out everywhere.'
  left: 'You have left {place}. You have been logged out everywhere.'
role:
  firm_admin: user administrator
  applicant: applicant
  field_worker: field worker
  reader: reader
  caseworker: caseworker
  approver: approver
  zone_operator: zone operator
  duty_officer: duty officer
  editor: editor
  firm_registrar: firm registrar
  archivist: archivist
  administrator: administrator
  auditor: auditor
