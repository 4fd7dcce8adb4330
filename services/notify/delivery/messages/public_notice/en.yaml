email:
  subject: "{title}"
  body: |
    Hello,

    {lead}

    {advice}

    {note}
  action: See the notice
