email:
  subject: Our answer to the fault you reported
  body: |
    Hello,

    {what}

    {note}

    This is what you wrote to us:

    {question}
  action: See how the portal is doing
