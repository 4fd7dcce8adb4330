email:
  subject: The portal has been restored, and needs a review
  body: |
    Hello,

    The portal has been restored from a backup. Work that was done from {starts} to {ends} is gone. You have a task that says what to check.
  action: See the task
