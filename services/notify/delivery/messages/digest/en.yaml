email:
  subject: Updates on your cases
  body: |
    Hello,

    Here is what has happened since your last update:

    {items}
