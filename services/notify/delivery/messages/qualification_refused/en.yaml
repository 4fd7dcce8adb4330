email:
  subject: "{title} has not been accepted"
  body: |
    Hello,

    {utility} has not accepted {title} ({certificate}) for {firm}.

    Reason: {reason}
  action: See the qualifications
