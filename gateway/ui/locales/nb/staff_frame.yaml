staff_frame:
  field: Drift
  registers: Oppslag
  archive: Arkiv
  content: Innhold
  duty_phone: Vakttelefon
  waiting: venter
