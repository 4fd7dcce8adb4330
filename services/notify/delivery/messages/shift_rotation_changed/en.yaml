sms: "{by} has changed the rotation. {effects} Check your later shifts too: {link}"
email:
  subject: The rotation has changed
  body: |
    Hello,

    {by} has changed the rotation. {effects} Check your later shifts too.
  action: See the roster
