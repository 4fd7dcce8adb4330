sms: "{name} cannot take your shift from {starts} to {ends}. It is still yours. {link}"
email:
  subject: The shift is still yours
  body: |
    Hello,

    {name} cannot take your shift from {starts} to {ends}. It is still yours.
  action: Ask someone else
