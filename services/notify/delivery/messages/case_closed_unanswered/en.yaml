sms: "Case {number} has been closed because the deficiency letter was not answered. Read more: {link} {utility}"
email:
  subject: "Case {number} has been closed unanswered"
  body: |
    Hello,

    {utility} has closed case {number} ({type}, {place}) because the deficiency letter was not followed up.

    Reason: {reason}

    If the work is to be considered, you must send a new application. On the page of the case you can make a new one based on this.
  action: Open the case
