sms: "The portal has been restored. Public notices published or ended from {starts} to {ends} must be entered again. {link}"
email:
  subject: Check the public notices
  body: |
    Hello,

    The portal has been restored from a backup. A public notice that was published from {starts} to {ends} is gone, and one that was ended is shown again. Check that the portal shows what applies now.
  action: See the task
