modules:
  title: Modular
  lead: Det de slår av, forsvinn frå menyane. Ingenting blir sletta.
  choose: Kva vil de bruke i tillegg til søknader og meldingar?
  no_calls: Vaktsentralen krev ein leverandør som kan ringje. Vakttelefonen dykkar står likevel på alle sider.
  name:
    duty_centre: Vaktsentral
    orders: Bestillingar
    seminars: Fagdagar
    news: Nyheiter
    practice: Øving
    fees: Gebyr
    address_alerts: Adressevarsel
    problem_reports: Feilmeldingar
  about:
    duty_centre: Portalen tek imot akuttmeldingar og ringjer vakta. Elles blir berre vakttelefonen vist.
    orders: Føretak bestiller stenging, anboring og kontroll.
    seminars: Invitasjon og påmelding.
    news: Artiklar på framsida og på e-post.
    practice: Ein øvingskopi av portalen, om den som driftar han, har sett opp ein.
    fees: Prisliste og fakturagrunnlag.
    address_alerts: Innbyggjarar får melding når vatnet blir stengt.
    problem_reports: Brukarar melder frå om feil i portalen.
field:
  incidents_open: Lukk dei opne hendingane før du slår av vaktsentralen.
  orders_open: Gjer ferdig dei opne bestillingane, og set på vatnet att, før du slår av bestillingar.
refusal:
  ModuleOff: Vassverket bruker ikkje denne delen av portalen.
  NoDutyCentre: Meldinga er ikkje send. Du må ringje.
refusal_detail:
  NoDutyCentre: Ring {phone}.
trail:
  did:
    modules_set: Slo modular av eller på
