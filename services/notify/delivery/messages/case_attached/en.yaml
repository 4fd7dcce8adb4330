email:
  subject: You have been attached to case {number}
  body: |
    Hello,

    {utility} has attached you to case {number} ({type}, {place}). The application came outside the portal, and the case is now yours.

    Reason: {reason}

    {pending}

    Open the case and choose a contact person at your firm.
  action: Open the case
