sms: "Case {number}: {title}. Read more: {link} Regards, {utility}"
email:
  subject: "Case {number}: {title}"
  body: |
    Hello,

    This concerns case {number} ({type}, {place}).

    {details}

    {reason}
  action: Open the case
