staff_frame:
  more: Mer
  duty_phone: Vakttelefon
