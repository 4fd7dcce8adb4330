# Enrolling a mobile number at login.
enrolling:
  app_instead: Is your number not Norwegian? Use an authenticator app instead
  elsewhere: Open the link in the browser you logged in with
  elsewhere_words: The link only works in the browser where you entered your password. Paste it there, or log in here and use the new link we send you.
