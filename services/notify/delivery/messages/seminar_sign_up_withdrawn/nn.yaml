email:
  subject: "Avbod: {title}"
  body: |
    Hei!

    De er melde av {title}. Andre får plassane.

    {when}
    {place}

    Vil de kome likevel, kan de melde dykk på att.
  action: Sjå fagdagen
