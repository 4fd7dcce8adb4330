email:
  subject: Is what we know of the firm still right?
  body: |
    Hello,

    Once a year we ask firms to look through what {utility} has registered about {firm}: name, phone, e-mail and professions. If all is right, pressing the button is enough. If not, log in and correct it under The firm.

    The link works once and is valid until {until}.
  action: Look through and confirm
