email:
  subject: "Du er stedfortreder"
  body: |
    Hei!

    {absent} er borte til og med {day}, og du er stedfortreder.

    Forslag til vedtak som venter på en godkjenner nå: {count}
  action: Se forslagene
