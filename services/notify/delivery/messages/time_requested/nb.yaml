email:
  subject: "Søkeren ber om mer tid i sak {number}"
  body: |
    Hei!

    {firm} ber om å få flytte {time_limit} til {day} i sak {number} ({type}, {place}).

    {said}
  action: Innvilg eller avslå
