email:
  subject: Your access has changed
  body: |
    Hello,

    {what}

    This happened on {at}. If it is wrong, contact the administrator or {utility}.
