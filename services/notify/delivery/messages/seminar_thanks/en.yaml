email:
  subject: "Thank you for coming: {title}"
  body: |
    Hello,

    {note}

    On the seminar's page you can say what you thought of it. Any presentations and photos that we publish are there too.
  action: See the seminar and give feedback
