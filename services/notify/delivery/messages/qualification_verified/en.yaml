email:
  subject: "{title} is verified"
  body: |
    Hello,

    {utility} has verified {title} ({certificate}) for {firm}. It counts from now on when you send in.
  action: See the qualifications
