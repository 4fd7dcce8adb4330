# Firm registration.
registering:
  warnings: "The business register says:"
  decides: "You may still apply. {utility} decides."
  elsewhere: "Confirmed on another device?"
  look_again: Check registration status
  wrong: Is the number or email address wrong?
  anew: "Register again"
  mail_again: Resend email
  mailed_again: We have sent a new email. Use the link in the most recent one.
