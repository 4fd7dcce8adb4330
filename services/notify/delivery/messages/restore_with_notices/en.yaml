sms: "The portal has been restored. Check the public notices since the backup ({count}): {title} {link}"
email:
  subject: Check the public notices
  body: |
    Hello,

    The portal has been restored from a backup. These public notices ({count}) were published from {starts} to {ends}: {title}

    Those about an ordered shut-off are gone, and must be published again. Also check the others, and where the water is off.
  action: See the task
