email:
  subject: "Sign-up cancelled: {title}"
  body: |
    Hello,

    You are no longer signed up for {title}. Your seats have been released.

    {when}
    {place}

    If you change your mind, you can sign up again.
  action: See the seminar
