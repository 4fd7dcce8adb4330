email:
  subject: "{title} er bekreftet"
  body: |
    Hei!

    {utility} har bekreftet {title} ({certificate}) for {firm}. Den gjelder fra nå av.
  action: Se kompetansen
