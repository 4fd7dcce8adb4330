email:
  subject: "{title}"
  stop: Avslutt nyheter på e-post
  body: |
    Hei!

    {lead}
  action: Les nyheten
