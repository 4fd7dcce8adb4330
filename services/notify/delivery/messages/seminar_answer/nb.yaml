email:
  subject: "Svar fra oss: {title}"
  body: |
    Hei!

    Dere skrev til oss om {title}:

    {question}

    Vårt svar:

    {note}
  action: Se fagdagen
