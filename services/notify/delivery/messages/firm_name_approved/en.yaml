email:
  subject: The new name has been approved
  body: |
    Hello,

    Your firm is now registered with {utility} as {firm}.
