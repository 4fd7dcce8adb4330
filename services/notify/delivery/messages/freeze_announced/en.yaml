email:
  subject: Entreprenørportalen submission freeze from {starts}
  body: |
    Hello,

    From {starts} to {ends}, Entreprenørportalen will not accept {blocks}.

    {reason}

    In an emergency, such as a water leak, call the emergency number, which is on every page of the portal.
  action: See notices
