sms: "{name} takes your shift from {starts} to {ends}.{in_return} {link}"
email:
  subject: Your shift is swapped
  body: |
    Hello,

    {name} takes your shift from {starts} to {ends}.{in_return}
  action: See the roster
