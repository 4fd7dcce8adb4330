sms: "Dere har fått plass på {title} {when}, {place}. Antall: {count}. {link}"
email:
  subject: "Dere har fått plass: {title}"
  body: |
    Hei!

    Nå er det plass til dere på {title}. Antall: {count}.

    {when}
    {place}

    Kan dere ikke komme likevel, meld avbud så fort dere kan. Da får andre plassen.
  action: Se programmet og påmeldingen
