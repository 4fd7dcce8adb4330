email:
  subject: The proposal in case {number} was sent back
  body: |
    Hello,

    {by} has sent back the proposed decision in case {number} ({type}, {place}):

    {reason}

    Your text is ready in the case, so you can correct it and propose again.
  action: Open the case
