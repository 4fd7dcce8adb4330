staff_frame:
  field: Drift
  registers: Oppslag
  archive: Arkiv
  content: Innhald
  duty_phone: Vakttelefon
  waiting: ventar
