email:
  subject: The closing of Entreprenørportalen is cancelled
  body: |
    Hello,

    The closing we wrote about, from {starts} to {ends}, will not take place. Deadlines that had moved are back where they were.
  action: Open the portal
