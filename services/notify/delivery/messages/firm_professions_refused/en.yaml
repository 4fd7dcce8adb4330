email:
  subject: The professions have not been approved
  body: |
    Hello,

    You asked to be registered with: {professions}. {utility} has not approved this. Your existing professions are unchanged.

    Reason: {reason}
