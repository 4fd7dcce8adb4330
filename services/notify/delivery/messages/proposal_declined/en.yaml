email:
  subject: The proposal in case {number} was sent back
  body: |
    Hello,

    {by} has sent back the proposed decision in case {number} ({type}, {place}):

    {reason}

    Your text is saved in the case, so you can edit it and propose it again.
  action: Open the case
