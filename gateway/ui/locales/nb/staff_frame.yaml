staff_frame:
  more: Mer
  duty_phone: Vakttelefon
  waiting: venter
