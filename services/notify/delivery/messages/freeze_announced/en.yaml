email:
  subject: Entreprenørportalen closed for some tasks from {starts}
  body: |
    Hello,

    From {starts} to {ends} Entreprenørportalen does not accept {blocks}.

    {reason}

    If it is urgent, for example a water leak, call the duty centre (Vaktsentralen). It is always open.
  action: See notices
