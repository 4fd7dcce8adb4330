email:
  subject: The trades have not been approved
  body: |
    Hello,

    You asked to be registered with: {professions}. {utility} has not approved this. Your existing trades are unchanged.

    Reason: {reason}
