# While a firm registers.
registering:
  warnings: "The business register says:"
  decides: "You may still apply. {utility} decides."
  elsewhere: "Confirmed on another device?"
  look_again: "See if it is registered"
  wrong: "Is the number or the e-mail address wrong?"
  anew: "Register again"
  mail_again: "Send the e-mail again"
  mailed_again: "A new e-mail has been sent. Use the link in the latest one."
