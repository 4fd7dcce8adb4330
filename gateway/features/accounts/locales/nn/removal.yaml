removal:
  title: Fjern {name}
  lead: "{name} mistar tilgangen hos {utility} og blir logga ut. Namnet blir ståande i saker og dokument."
  nothing: Ingenting står på brukaren no.
  kind:
    case: Opne saker
    order: Opne bestillingar
    sign_up: Påmeldingar til fagdagar
    zone: Fast sakshandsamar i soner
    absence: Stadfortredar for
    shift: Neste vakter
    incident: Opne hendingar
    invitation: Invitasjonar som ventar på svar
    address_change: Nye e-postadresser som ikkje er stadfesta
    firm_address: E-posten til føretaket går til denne personen
    api_key: API-nøklar som personen har laga
    webhook: Webhooks som personen kjenner løyndomen til
    screen: Veggskjermar som personen har laga
    membership: Òg brukar for føretaket hos
    foreign_membership: Framleis brukar for føretaket hos
  then:
    absence: Fråværet blir avslutta, og må leggjast inn med ein ny stadfortredar.
    shift: Vaktene må få ein annan. Dei som planlegg vaktene, får melding.
    incident: Den som har vakt, blir beden om å ta over.
    invitation: Dei blir trekte tilbake.
    address_change: Lenkjene sluttar å verke.
    firm_address: Adressa blir bytt til adressa til ein brukaradministrator. De kan velje ei anna i opplysningane om føretaket.
    foreign_membership: Du er ikkje brukaradministrator der. Be ein som er det om å fjerne personen.
  revoke: Dei du kryssar av, sluttar å verke. Program og skjermar som bruker dei, må setjast opp på nytt.
  not_revoked: Dei verkar til brukaradministratoren i føretaket stoppar dei.
  also_at: Personen blir fjerna òg der du kryssar av. API-nøklar og webhooks der må du stoppe sjølv.
  successor: Kven skal ta over?
  to_firm: Ingen. Varsla går til føretaket
  to_queue: Ingen. Sakene går tilbake til køen
