# A mobile is registered at login, and the link is opened elsewhere.
enrolling:
  elsewhere: Open the link where you logged in
  elsewhere_words: The link works only in the browser where you typed the password. Copy it there, or log in here and use the new link you get.
