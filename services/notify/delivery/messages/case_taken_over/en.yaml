email:
  subject: You have taken over case {number}
  body: |
    Hello,

    {utility} has moved case {number} ({type}, {place}) from {former} to you.

    Reason: {reason}

    Open the case and choose who is to be the contact person at your firm.
  action: Open the case
