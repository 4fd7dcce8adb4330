email:
  subject: "{title} has been verified"
  body: |
    Hello,

    {utility} has verified {title} ({certificate}) for {firm}. It is valid from now on.
  action: See the qualifications
