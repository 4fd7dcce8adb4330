email:
  subject: Reply to your problem report
  body: |
    Hello,

    {what}

    {note}

    You wrote:

    {question}
  action: See the portal status
