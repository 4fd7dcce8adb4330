sms: "{name} asks whether you can take the shift from {starts} to {ends}.{in_return} {link}"
email:
  subject: Can you take a shift?
  body: |
    Hello,

    {name} asks whether you can take the shift from {starts} to {ends}.{in_return}
  action: Reply in the roster
