email:
  subject: Entreprenørportalen submission freeze from {starts}
  body: |
    Hello,

    From {starts} to {ends}, Entreprenørportalen will not accept {blocks}.

    {reason}

    In an emergency, such as a water leak, call the duty centre (Vaktsentralen). It is always open.
  action: See notices
