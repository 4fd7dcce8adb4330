email:
  subject: "Cancelled: {title}"
  body: |
    Hello,

    You are no longer signed up for {title}. Others get the seats.

    {when}
    {place}

    If you want to come after all, you can sign up again.
  action: See the seminar
