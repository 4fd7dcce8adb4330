screens:
  title: Skjermar for vakttavla
  lead: Ein skjerm på veggen viser vakttavla utan at nokon er logga inn på han.
  made: Skjermen er klar
  open_there: Opne denne adressa på skjermen. Vi viser ho berre no.
  address: Adressa til tavla
  sound: La nettlesaren på skjermen spele lyd av seg sjølv. Elles må nokon trykkje på sida éin gong.
  in_use: Skjermar i bruk
  made_on: Laga {day}
  seen: Henta tavla {when}
  never_seen: Har ikkje henta tavla enno
  end: Avslutt
  end_named: Avslutt {name}
  name: Kvar heng skjermen?
  name_help: Til dømes Vaktrommet.
  secret: Den som har adressa, ser dei opne hendingane og kven som har vakt, og ingenting anna. Heng ikkje skjermen der andre kan sjå han. Avslutt han når han ikkje er i bruk.
  make: Lag adresse til ein skjerm
refusal:
  ScreenNotFound: Denne skjermen er avslutta.
refusal_detail:
  ScreenNotFound: Lag ei ny adresse på sida Skjermar for vakttavla.
trail:
  did:
    screen_made: Skjerm for vakttavla laga
    screen_ended: Skjerm for vakttavla avslutta
