email:
  subject: "{title}"
  stop: Avslutt nyhende på e-post
  body: |
    Hei!

    {lead}
  action: Les nyhendet
