modules:
  title: Moduler
  lead: Det dere slår av, forsvinner fra menyene. Ingenting blir slettet.
  choose: Hva vil dere bruke i tillegg til søknader og meldinger?
  no_calls: Vaktsentralen krever en leverandør som kan ringe. Vakttelefonen deres står likevel på alle sider.
  name:
    duty_centre: Vaktsentral
    orders: Bestillinger
    seminars: Fagdager
    news: Nyheter
    practice: Øving
    fees: Gebyrer
    address_alerts: Adressevarsel
    problem_reports: Feilmeldinger
  about:
    duty_centre: Portalen tar imot akuttmeldinger og ringer vakten. Ellers vises bare vakttelefonen.
    orders: Foretak bestiller stenging, anboring og kontroll.
    seminars: Invitasjon og påmelding.
    news: Artikler på forsiden og på e-post.
    practice: En øvingskopi av portalen, hvis den som drifter den, har satt opp en.
    fees: Prisliste og fakturagrunnlag.
    address_alerts: Innbyggere får beskjed når vannet stenges.
    problem_reports: Brukere melder fra om feil i portalen.
field:
  incidents_open: Lukk de åpne hendelsene før du slår av vaktsentralen.
  orders_open: Gjør ferdig de åpne bestillingene, og sett på vannet igjen, før du slår av bestillinger.
refusal:
  ModuleOff: Vannverket bruker ikke denne delen av portalen.
  NoDutyCentre: Meldingen er ikke sendt. Du må ringe.
refusal_detail:
  NoDutyCentre: Ring {phone}.
trail:
  did:
    modules_set: Slo moduler av eller på
