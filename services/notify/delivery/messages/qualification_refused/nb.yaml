email:
  subject: "{title} er ikke godtatt"
  body: |
    Hei!

    {utility} har ikke godtatt {title} ({certificate}) for {firm}.

    Begrunnelse: {reason}
  action: Se kompetansen
