email:
  subject: "{title}"
  stop: Stop news by e-mail
  body: |
    Hello,

    {lead}
  action: Read the news
