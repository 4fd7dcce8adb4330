email:
  subject: "{title} expires on {day}"
  body: |
    Hello,

    {title} ({certificate}) for {firm} expires on {day}. Please register a new one in good time. After that date, you cannot submit cases that require it.
  action: Register a new one
