email:
  subject: The professions have been approved
  body: |
    Hello,

    {utility} has approved the professions you asked for. The firm is now registered with: {professions}.
