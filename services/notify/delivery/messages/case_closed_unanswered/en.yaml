sms: "Case {number} has been closed because the deficiency letter was not answered. Read more: {link} {utility}"
email:
  subject: "Case {number} has been closed: no reply received"
  body: |
    Hello,

    {utility} has closed case {number} ({type}, {place}) because the deficiency letter was not followed up.

    Reason: {reason}

    If you still want us to consider the work, submit a new application. You can create one based on this case from the case page.
  action: Open the case
