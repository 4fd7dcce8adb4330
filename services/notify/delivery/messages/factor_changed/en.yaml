email:
  subject: The way you log in has been changed
  body: |
    Hello,

    {at}: {what} Other places where you were logged in have been logged out.

    Was it not you? Change your password at once, and contact {utility}.
