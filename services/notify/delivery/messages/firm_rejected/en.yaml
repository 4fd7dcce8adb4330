sms: "{utility} has not approved the registration of your firm. The reason is in the e-mail."
email:
  subject: The registration of the firm has not been approved
  body: |
    Hello,

    {utility} has not approved the registration of {firm} (organisation number {orgnr}).

    Reason: {reason}

    If you think this is wrong, please contact {utility}.
