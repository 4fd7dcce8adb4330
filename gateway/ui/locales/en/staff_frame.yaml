staff_frame:
  more: More
  duty_phone: Duty phone
  waiting: waiting
