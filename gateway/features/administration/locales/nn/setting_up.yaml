ready:
  title: Klart til å opne?
  see_to: Ordne det
  doctor:
    title: Serverar og leverandørar
    has_failed: Den siste kontrollen av serverar og leverandørar fann feil.
    last_run: Sist kontrollert
    never: Ingen kontroll er lagra.
    how: Den som driftar portalen, køyrer kontrollen med
    state:
      ok: I orden
      warning: Åtvaring
      failed: Feil
      skipped: Gjeld ikkje
  zones_apart: «Spørsmål om saka» i breva viser telefonen og e-posten til sona, om ho har det. Endre dei under Soner.
  contacts_apart: Kontaktsida har eigne nummer og adresser. Endre dei under Kontaktpunkt.
  point:
    sms: SMS
    email: E-post
    encryption: Krypterte nettadresser
    clock: Rett klokke
    files: Fillager
    backup: Tryggleikskopi
    office: Vising av tekstdokument og rekneark
    administrators: To administratorar
    caseworkers: Nokon som behandlar saker
    approvers: Nokon som godkjenner
    registrars: Nokon som godkjenner føretak
    zones: Soner
    contacts: Kontaktpunkt
    letterhead: Adresse i breva
    on_call: Vaktplan
    opening: Dato for opning
  help:
    sms: Inga melding er levert i det siste, eller den siste kom ikkje fram. Under Drift står det kva leverandøren svara.
    email: Ingen e-post er send i det siste, eller den siste vart ikkje teken imot. Under Drift står det kva e-posttenaren svara.
    encryption: Begge portalane må ha adresser som byrjar med https. Produksjonsoppsettet ordnar det.
    clock: Klokka på serveren går feil. Då verkar ikkje kodar frå autentiseringsappar.
    files: Lageret for filer svarar ikkje.
    backup: Det er ikkje teke tryggleikskopi sidan i går.
    office: Serveren treng LibreOffice og Linux 5.13 eller nyare med Landlock. Til då må slike filer lastast ned.
    administrators: Inviter éin til, så nokon kan ta over når du er borte. Punktet er på plass når invitasjonen er godteken.
    caseworkers: Inviter minst éin sakshandsamar.
    approvers: Gi minst éin rolla godkjennar. Éin person kan ha fleire roller.
    registrars: Inviter nokon som godkjenner føretaka som vil inn.
    zones: Lag minst éi sone, så sakene kjem til nokon.
    contacts: Oppgi vakttelefonen, og kvar føretak får hjelp med portalen og registreringa.
    letterhead: Oppgi postadressa, telefonen og e-posten som skal stå i alle brev.
    on_call: Set opp vaktplanen, så nokon blir ringt når det hastar. Legg også inn ei bakvakt eller ein reservetelefon, som blir ringd om vakta ikkje svarar.
    opening: Opne no, eller vel ein dato. Utan dato kan føretak sende inn så snart de har godkjent dei.
  next: "Neste steg: {step}"
  review:
    title: Sjå over før de opnar
    name:
      types: Sakstypar
      rules: Lokale reglar
      prices: Prisar
      look: Logo og farge
      recovery: Gjenopprettingskodar
    help:
      types: Slå av dei de ikkje tek imot. Les spørsmåla, for nokre tal og krav kjem frå andre kommunar.
      rules: Vedtaka viser til sanitærreglementet. Rett heimlane og standardtekstane til dykkar eigne.
      prices: Utan pris er saka gratis, og ein pris kan ikkje gjelde bakover.
      look: Dei blir brukte på sidene og i breva.
      recovery: Skriv ut dine, og be kollegaen gjere det same. Då kjem de inn om telefonen blir borte.
  required: Må på plass
  optional: Kan vente
  done: På plass ({number})
  unknown: Kunne ikkje sjekkast no.
  on_server: "På serveren:"
  continue: Hald fram med oppsettet
  open_anyway: Opne portalen likevel
  still_missing: Noko som må på plass, manglar framleis. Sjå lista over før du opnar.
  open_now: Opne portalen no
  save: Lagre og gå vidare
  more_options: Fleire val
  municipalities: Kommunenummer
  municipalities_help: Fire siffer. Dekkjer de fleire kommunar, skil du dei med komma.
  system_help: Sone 32 til og med Trøndelag, 33 i Nordland og Troms, 35 i Finnmark.
  contact_lead: Korleis når folk dykk? Dette står i alle brev, og der føretaka får hjelp med portalen og registreringa.
  office:
    title: Kontoret
    lead: Er de to, får du og kollegaen din alle rollene de treng.
    email: E-postadressa til kollegaen
    away: Når ein av dykk er borte
    alone: Éin person kan gjere vedtak åleine
    alone_help: Kvart slikt vedtak blir logga. Du kan endre det per sakstype seinare.
    larger: Vi er fleire og vil fordele rollene sjølve
utility:
  title: Vassverket
  lead: Namn og fargar blir viste på alle sider, og namnet står i brev og e-post.
  name: Namn
  short_name: Kort namn
  short_name_help: Der det er lite plass.
  logo: Logo
  logo_help: PNG, JPEG eller WebP, høgst 100 kB. Vel inga fil for å få tilbake portalen sin eigen.
  save_logo: Lagre logoen
  logo_text: Tekst ved logoen
  logo_text_help: Er feltet tomt, står namnet der.
  colours: Fargar
  theme:
    fjord: Fjord (blå)
    furu: Furu (grøn)
    lyng: Lyng (lilla)
    hav: Hav (blågrøn)
    tegl: Tegl (raud)
    skifer: Skifer (grå)
  language: Eige språk
  language_help: Portalen finst på alle tre språka. Dette blir brukt når vi ikkje veit kva lesaren vil ha.
  private_forms: Skjema for privatpersonar
  private_forms_help: Adressa der innbyggjarane finn sine skjema. Privatpersonar som kjem hit, får ho.
  coordinate_system: Koordinatsystem
  coordinate_system_help: Gjeld innmålingar, soner og skjema. Det som er lagra, blir liggjande der det er.
  centre: Kvar karta opnar
  centre_help: Breiddegrad og lengdegrad i desimalgrader, med komma mellom. Du kan kopiere dei frå eit kart på nettet.
  professions: Fagområde de arbeider med
  professions_help: Føretak vel mellom desse, og kunngjeringar kan rettast mot dei. Føretak som alt har eit anna fagområde, får behalde det.
  contractors: Føretaka loggar inn på
  operators: De loggar inn på
  save: Lagre
refusal:
  NotAPicture: Fila er ikkje eit bilete vi kan vise.
  NoSuchLogo: Logoen finst ikkje lenger.
trail:
  did:
    logo_set: Bytte logo
    utility_described: Endra namn, fargar eller oppsett av vassverket
    decided_alone: Gjorde vedtak åleine
alone:
  title: Vedtak åleine
  lead: Vanlegvis gjer éin person framlegg om vedtaket, og ein annan gjer vedtaket. Her kan de la ein godkjennar gjere begge delar. Valet og kvart slikt vedtak blir logga.
  choose: Sakstypar éin person kan avgjere
field:
  own_address: Dette er di eiga adresse. Skriv adressa til kollegaen.
