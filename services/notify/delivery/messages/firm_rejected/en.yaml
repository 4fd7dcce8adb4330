sms: "{utility} has not approved your firm's registration. We have emailed you the reason."
email:
  subject: Your firm's registration has not been approved
  body: |
    Hello,

    {utility} has not approved the registration of {firm} (organisation number {orgnr}).

    Reason: {reason}

    If you think this is wrong, please contact {utility}.
