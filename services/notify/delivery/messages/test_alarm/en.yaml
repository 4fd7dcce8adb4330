sms: "TEST: This is the weekly on-call alert test at {utility}. Press 1 when we call, or reply 1."
