email:
  subject: News of your cases
  body: |
    Hello,

    This has happened since last time:

    {items}
