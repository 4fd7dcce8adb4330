sms: "{title}. {by} has written the notice, and someone else must publish it. {link}"
email:
  subject: "Needs a second person to publish: {title}"
  body: |
    Hello,

    {by} has written "{title}". Someone else must review and publish the notice before it goes out to the public.
  action: Read and publish
