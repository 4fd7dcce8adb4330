email:
  subject: "Thank you for coming: {title}"
  body: |
    Hello,

    {note}

    You can give feedback on the seminar page. Any presentations and photos we publish will be there too.
  action: See the seminar and give feedback
