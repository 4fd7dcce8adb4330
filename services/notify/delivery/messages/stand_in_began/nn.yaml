email:
  subject: "Du er stadfortredar"
  body: |
    Hei!

    {absent} er borte til og med {day}, og du er stadfortredar.

    Forslag til vedtak som ventar på ein godkjennar no: {count}
  action: Sjå forslaga
