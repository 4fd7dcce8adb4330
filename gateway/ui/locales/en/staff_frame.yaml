staff_frame:
  field: Operations
  registers: Look up
  archive: Records
  content: Content
  duty_phone: Duty phone
  waiting: waiting
