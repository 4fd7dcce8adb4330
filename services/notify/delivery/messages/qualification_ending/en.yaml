email:
  subject: "{title} runs out on {day}"
  body: |
    Hello,

    {title} ({certificate}) of {firm} runs out on {day}. Please register a new one in good time. After that day you cannot send in cases that ask for it.
  action: Register a new one
