ready:
  title: Klart til å opne?
  lead: Dette treng de før føretaka kan byrje. Sida blir sjekka på nytt kvar gong ho blir opna.
  count: "{done} av {all} er på plass."
  see_to: Ordne det
  state:
    ready: På plass
    missing: Manglar
    unknown: Ikkje svar no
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
  point:
    sms: SMS kjem fram
    email: E-post kjem fram
    encryption: Nettadressene er krypterte
    clock: Klokka går rett
    files: Filer kan lagrast
    backup: Det er teke tryggingskopi
    office: Tekstdokument og rekneark kan visast
    administrators: To administratorar
    caseworkers: Nokon som behandlar saker
    approvers: Nokon som godkjenner
    registrars: Nokon som godkjenner føretak
    zones: Soner
    contacts: Kontaktpunkt
    on_call: Nokon har vakt
    opening: Dato for opning
  help:
    sms: Inga melding er levert i det siste, eller den siste kom ikkje fram. Under Drift står det kva leverandøren svara.
    email: Ingen e-post er send i det siste, eller den siste vart ikkje teken imot. Under Drift står det kva e-posttenaren svara.
    encryption: Begge portalane må ha adresser som byrjar med https. Den som driftar portalen, ordnar det.
    clock: Klokka på maskina går feil, eller er ikkje sjekka. Då verkar ikkje kodar frå autentiseringsappar. Den som driftar portalen, ordnar det.
    files: Lageret for filer svarar ikkje. Den som driftar portalen, ordnar det.
    backup: Det er ikkje teke tryggingskopi sidan i går. Den som driftar portalen, ordnar det.
    office: LibreOffice manglar der portalen køyrer, eller kan ikkje skjermast frå resten av maskina. Slike filer må lastast ned for å lesast. Den som driftar portalen, ordnar det.
    administrators: Inviter éin til. Mistar du telefonen, er det ein annan administrator som må sleppe deg inn.
    caseworkers: Inviter minst éin sakshandsamar.
    approvers: Inviter minst éin godkjennar. Ingen godkjenner sitt eige framlegg.
    registrars: Inviter nokon som godkjenner føretaka som vil inn.
    zones: Lag minst éi sone, så sakene kjem til nokon.
    contacts: Fyll ut Vaktsentralen, hjelp med portalen og registrering av føretak.
    on_call: Ingen har vakt no. Set opp vaktplanen, så nokon blir ringt når det hastar.
    opening: Vel når føretaka kan byrje å sende inn.
utility:
  title: Vassverket
  lead: Namn og fargar blir viste på alle sider, og namnet står i brev og e-post.
  name: Namn
  short_name: Kort namn
  short_name_help: Der det er lite plass, til dømes i SMS.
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
  coordinate_system: Innmålingar blir leverte i
  coordinate_system_help: Filer i eit anna koordinatsystem får ein merknad.
  centre: Kvar karta opnar
  centre_help: Breiddegrad og lengdegrad, til dømes 60.39, 5.32.
  professions: Fagområde de arbeider med
  professions_help: Føretak vel mellom desse, og nyheiter og fagdagar kan rettast mot dei. Føretak som alt har eit anna fagområde, får behalde det.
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
