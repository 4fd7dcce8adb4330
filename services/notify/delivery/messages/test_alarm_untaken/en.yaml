sms: "TEST: No one on call acknowledged the weekly alert test at {utility}. Find out why. Reply 1 when you see this."
