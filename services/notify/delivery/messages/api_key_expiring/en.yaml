email:
  subject: An API key runs out soon
  body: |
    Hello,

    The API key “{name}” at {utility} can be used until {expires_at}. Make a new key and put it into the software before then, or the software will stop working with the portal.
  action: Make a new key
