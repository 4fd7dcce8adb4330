email:
  subject: You have taken over case {number}
  body: |
    Hello,

    {utility} has transferred case {number} ({type}, {place}) from {former} to you.

    Reason: {reason}

    {pending}

    Open the case and choose a contact person at your firm.
  action: Open the case
