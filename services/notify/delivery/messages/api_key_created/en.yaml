email:
  subject: New API key in the firm
  body: |
    Hello,

    {created_by} has made the API key “{name}” for the firm. The software that uses it can act for you at {utility} until {expires_at}.

    Don't you recognise it? Then remove it at once and contact {utility}.
  action: See the firm's API keys
