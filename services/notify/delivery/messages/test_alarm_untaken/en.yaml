sms: "TEST: Nobody on call took the weekly test of the alarm at {utility}. Find out why. Reply 1 when you have seen this."
