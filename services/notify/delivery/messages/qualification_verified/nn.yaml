email:
  subject: "{title} er stadfesta"
  body: |
    Hei!

    {utility} har stadfesta {title} ({certificate}) for {firm}. Det gjeld frå no av.
  action: Sjå kompetansen
