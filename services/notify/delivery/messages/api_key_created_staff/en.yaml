email:
  subject: New API key for one of the utility's systems
  body: |
    Hello,

    {created_by} has created the API key “{name}”. The system that uses it has access to data at {utility} until {expires_at}.

    If you do not recognise it, remove it at once.
  action: See the API keys
