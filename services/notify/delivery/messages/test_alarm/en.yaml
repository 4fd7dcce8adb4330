sms: "TEST: This is the weekly test of the on-call alarm at {utility}. Press 1 when we call, or reply 1."
