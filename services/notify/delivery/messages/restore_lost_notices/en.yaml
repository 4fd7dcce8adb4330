sms: "The portal has been restored. Public notices to publish again: {count}. {title} {link}"
email:
  subject: Public notices must be published again
  body: |
    Hello,

    The portal has been restored from a backup. These public notices ({count}) were published from {starts} to {ends}, and are gone: {title}

    The portal now shows what applied before. Publish or end them again.
  action: See what is gone
