sms: "This is a test of the alarms from {utility}. You do not need to do anything."
