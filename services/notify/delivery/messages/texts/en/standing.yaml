standing:
  joined: 'You are now a user at {place}, with these roles: {roles}.'
  roles: 'Your roles at {place} are now: {roles}.'
  locked: Your access to {place} has been blocked, and you have been logged out on all devices.
  unlocked: Your access to {place} has been restored.
  removed: You are no longer a user at {place}. You have been logged out on all devices.
  left: You have left {place}. You have been logged out on all devices.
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
