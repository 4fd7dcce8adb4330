email:
  subject: New API key for your firm
  body: |
    Hello,

    {created_by} has created the API key “{name}” for your firm. Software that uses it can act on your behalf with {utility} until {expires_at}.

    If you do not recognise this key, remove it immediately and contact {utility}.
  action: See the firm's API keys
