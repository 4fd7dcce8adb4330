email:
  subject: An API key expires soon
  body: |
    Hello,

    The API key “{name}” for {utility} is valid until {expires_at}. Create a new key and add it to your software before then, or the software will stop working with the portal.
  action: Create a new key
