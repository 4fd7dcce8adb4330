staff_frame:
  more: Meir
  duty_phone: Vakttelefon
  waiting: ventar
