removal:
  title: Fjern {name}
  lead: "{name} mister tilgangen hos {utility} og logges ut. Navnet blir stående i saker og dokumenter."
  nothing: Ingenting står på brukeren nå.
  kind:
    case: Åpne saker
    order: Åpne bestillinger
    sign_up: Påmeldinger til fagdager
    zone: Fast saksbehandler i soner
    absence: Stedfortreder for
    shift: Neste vakter
    incident: Åpne hendelser
    invitation: Invitasjoner som venter på svar
    address_change: Nye e-postadresser som ikke er bekreftet
    firm_address: Foretakets e-post går til denne personen
    api_key: API-nøkler som personen har laget
    webhook: Webhooks som personen kjenner hemmeligheten til
    screen: Veggskjermer som personen har laget
    membership: Også bruker for foretaket hos
    foreign_membership: Fortsatt bruker for foretaket hos
  then:
    absence: Fraværet avsluttes, og må legges inn med en ny stedfortreder.
    shift: Vaktene må få en annen. De som planlegger vaktene, får beskjed.
    incident: Den som har vakt, blir bedt om å ta over.
    invitation: De trekkes tilbake.
    address_change: Lenkene slutter å virke.
    firm_address: Adressen byttes til en brukeradministrators. Dere kan velge en annen i opplysningene om foretaket.
    foreign_membership: Du er ikke brukeradministrator der. Be en som er det om å fjerne personen.
  revoke: De du krysser av, slutter å virke. Programmer og skjermer som bruker dem, må settes opp på nytt.
  not_revoked: De virker til foretakets brukeradministrator stopper dem.
  also_at: Personen fjernes også der du krysser av. API-nøkler og webhooks der må du stoppe selv.
  successor: Hvem skal ta over?
  to_firm: Ingen. Varslene går til foretaket
  to_queue: Ingen. Sakene går tilbake til køen
