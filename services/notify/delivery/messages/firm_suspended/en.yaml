email:
  subject: Your firm is suspended from submitting cases
  body: |
    Hello,

    {utility} has suspended {firm} (organisation number {orgnr}) from submitting cases. You can still log in, view your cases and answer deficiency letters.

    Reason: {reason}

    If you think this is wrong, please contact {utility}.
