refusal_why:
  WeakPassword:
    short: Use at least {least} characters. A few words in a row are often the easiest to remember.
    long: Use at most {most} characters.
    common: Many people use this password, or it has too few different characters. Choose another.
    personal: The password cannot contain your name or e-mail address.
