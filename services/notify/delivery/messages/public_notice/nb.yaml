email:
  subject: "{title}"
  body: |
    Hei!

    {lead}

    {advice}

    {note}
  action: Se meldingen
