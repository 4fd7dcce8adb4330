email:
  subject: "Our answer: {title}"
  body: |
    Hello,

    You wrote to us about {title}:

    {question}

    Our answer:

    {note}
  action: See the seminar
