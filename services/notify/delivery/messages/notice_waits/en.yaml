sms: "{title}. {by} has written the notice, and somebody else must publish it. {link}"
email:
  subject: "To be published by somebody else: {title}"
  body: |
    Hello,

    {by} has written "{title}". Somebody else must read and publish the notice before the public gets it.
  action: Read and publish
