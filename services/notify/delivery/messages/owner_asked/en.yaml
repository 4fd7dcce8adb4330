sms: "{utility}: A firm applies on your behalf. Please answer: {link}"
email:
  subject: "Confirm application {number}"
  body: |
    Hello,

    A firm has applied to {utility} for work on a property, and named you as the owner. Read the application, and confirm or object. The link works until {day}. Do not forward it.
  action: See the application
