sms: This is a test alert from {utility}. You do not need to do anything.
