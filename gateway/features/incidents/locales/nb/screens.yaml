screens:
  title: Skjermer for vakttavlen
  lead: En skjerm på veggen viser vakttavlen uten at noen er logget inn på den.
  made: Skjermen er klar
  open_there: Åpne denne adressen på skjermen. Vi viser den bare nå.
  address: Adressen til tavlen
  sound: La nettleseren på skjermen spille lyd av seg selv. Ellers må noen trykke på siden én gang.
  in_use: Skjermer i bruk
  made_on: Laget {day}
  seen: Hentet tavlen {when}
  never_seen: Har ikke hentet tavlen ennå
  end: Avslutt
  end_named: Avslutt {name}
  name: Hvor henger skjermen?
  name_help: For eksempel Vaktrommet.
  secret: Den som har adressen, ser de åpne hendelsene og hvem som har vakt, og ingenting annet. Heng ikke skjermen der andre kan se den. Avslutt den når den ikke er i bruk.
  make: Lag adresse til en skjerm
refusal:
  ScreenNotFound: Denne skjermen er avsluttet.
refusal_detail:
  ScreenNotFound: Lag en ny adresse på siden Skjermer for vakttavlen.
trail:
  did:
    screen_made: Skjerm for vakttavlen laget
    screen_ended: Skjerm for vakttavlen avsluttet
