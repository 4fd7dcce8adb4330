email:
  subject: 'The closing of Entreprenørportalen has changed: {starts}'
  body: |
    Hello,

    We have written to you about a closing before. It has changed. This now applies:

    From {starts} to {ends} Entreprenørportalen does not accept {blocks}.

    {reason}

    Deadlines that fall within it move along. If it is urgent, for example a water leak, call the duty centre (Vaktsentralen). It is always open.
  action: See notices
