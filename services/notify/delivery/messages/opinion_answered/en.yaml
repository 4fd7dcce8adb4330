email:
  subject: "An opinion has been given on case {number}"
  body: |
    Hello,

    {by} has answered for {unit} on case {number} ({type}, {place}). The opinion is on the case page.
  action: Open the case
