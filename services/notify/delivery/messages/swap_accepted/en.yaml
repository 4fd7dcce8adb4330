sms: "{name} has your shift from {starts} to {ends}.{in_return} {link}"
email:
  subject: Your shift swap is confirmed
  body: |
    Hello,

    {name} will cover your shift from {starts} to {ends}.{in_return}
  action: See the roster
