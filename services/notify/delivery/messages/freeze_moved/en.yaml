email:
  subject: "Entreprenørportalen submission freeze has changed: {starts}"
  body: |
    Hello,

    The freeze we told you about has changed.

    From {starts} to {ends}, Entreprenørportalen will not accept {blocks}.

    {reason}

    Deadlines that fall in this period will be moved. In an emergency, such as a water leak, call the emergency number, which is on every page of the portal.
  action: See notices
