# Enrolling a mobile number at login.
enrolling:
  elsewhere: Open the link in the browser you logged in with
  elsewhere_words: The link only works in the browser where you entered your password. Paste it there, or log in here and use the new link we send you.
