email:
  subject: "{title} er ikkje godteke"
  body: |
    Hei!

    {utility} har ikkje godteke {title} ({certificate}) for {firm}.

    Grunngiving: {reason}
  action: Sjå kompetansen
