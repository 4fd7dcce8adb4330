sms: "{utility} has approved your firm. You can now submit applications and notices: {link}"
email:
  subject: Your firm has been approved
  body: |
    Hello,

    {utility} has approved {firm} (organisation number {orgnr}). You can now log in and submit cases.

    {note}
  action: Go to Entreprenørportalen
