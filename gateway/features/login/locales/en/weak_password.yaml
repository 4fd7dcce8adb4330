refusal_why:
  WeakPassword:
    short: Use at least {least} characters. A few words in a row are often the easiest to remember.
    long: Use at most {most} characters.
    common: This password is too common or has too few different characters. Choose another.
    personal: The password cannot contain your name or email address.
