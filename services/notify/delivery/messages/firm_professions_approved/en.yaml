email:
  subject: The trades have been approved
  body: |
    Hello,

    {utility} has approved the trades you asked for. The firm is now registered with: {professions}.
