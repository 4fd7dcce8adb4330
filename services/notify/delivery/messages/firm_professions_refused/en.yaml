email:
  subject: The professions have not been approved
  body: |
    Hello,

    You asked to be registered with: {professions}. {utility} has not approved this. You keep the professions you had.

    Reason: {reason}
