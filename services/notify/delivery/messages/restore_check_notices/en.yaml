sms: "The portal has been restored. Check public notices, incidents and shut-offs from {starts} to {ends}. {link}"
email:
  subject: Check the public notices
  body: |
    Hello,

    The portal has been restored from a backup. What was recorded from {starts} to {ends} may be gone. Check that public notices, incidents and shut-offs show what applies now.
  action: See the task
