email:
  subject: The firm may not send in for now
  body: |
    Hello,

    {utility} has stopped {firm} (organisation number {orgnr}) from sending in. You can still log in and read your cases.

    Reason: {reason}

    If you think this is wrong, please contact {utility}.
