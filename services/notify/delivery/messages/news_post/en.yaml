email:
  subject: "{title}"
  stop: Unsubscribe from news emails
  body: |
    Hello,

    {lead}
  action: Read the article
