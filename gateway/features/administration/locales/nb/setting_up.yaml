ready:
  title: Klart til å åpne?
  see_to: Ordne det
  doctor:
    title: Servere og leverandører
    has_failed: Den siste kontrollen av servere og leverandører fant feil.
    last_run: Sist kontrollert
    never: Ingen kontroll er lagret.
    how: Den som drifter portalen, kjører kontrollen med
    state:
      ok: I orden
      warning: Advarsel
      failed: Feil
      skipped: Gjelder ikke
  zones_apart: «Spørsmål om saken» i brevene viser telefonen og e-posten til sonen, hvis den har det. Endre dem under Soner.
  contacts_apart: Kontaktsiden har egne numre og adresser. Endre dem under Kontaktpunkter.
  point:
    sms: SMS
    email: E-post
    encryption: Krypterte nettadresser
    clock: Riktig klokke
    files: Fillager
    backup: Sikkerhetskopi
    office: Visning av tekstdokumenter og regneark
    administrators: To administratorer
    caseworkers: Noen som behandler saker
    approvers: Noen som godkjenner
    registrars: Noen som godkjenner foretak
    zones: Soner
    contacts: Kontaktpunkter
    letterhead: Adresse i brevene
    on_call: Vaktplan
    opening: Dato for åpning
  help:
    sms: Ingen melding er levert i det siste, eller den siste kom ikke fram. Under Drift står det hva leverandøren svarte.
    email: Ingen e-post er sendt i det siste, eller den siste ble ikke tatt imot. Under Drift står det hva e-posttjeneren svarte.
    encryption: Begge portalene må ha adresser som begynner med https. Produksjonsoppsettet ordner det.
    clock: Klokka på serveren går feil. Da virker ikke koder fra autentiseringsapper.
    files: Lageret for filer svarer ikke.
    backup: Det er ikke tatt sikkerhetskopi siden i går.
    office: Serveren trenger LibreOffice og Linux 5.13 eller nyere med Landlock. Til da må slike filer lastes ned.
    administrators: Inviter én til, så noen kan ta over når du er borte. Punktet er på plass når invitasjonen er godtatt.
    caseworkers: Inviter minst én saksbehandler.
    approvers: Gi minst én rollen godkjenner. Én person kan ha flere roller.
    registrars: Inviter noen som godkjenner foretakene som vil inn.
    zones: Lag minst én sone, så sakene kommer til noen.
    contacts: Oppgi vakttelefonen, og hvor foretak får hjelp med portalen og registreringen.
    letterhead: Oppgi postadressen, telefonen og e-posten som skal stå i alle brev.
    on_call: Sett opp vaktplanen, så noen blir ringt når det haster. Legg også inn en bakvakt eller en reservetelefon, som ringes hvis vakten ikke svarer.
    opening: Åpne nå, eller velg en dato. Uten dato kan foretak sende inn så snart dere har godkjent dem.
  next: "Neste steg: {step}"
  review:
    title: Se over før dere åpner
    name:
      types: Sakstyper
      rules: Lokale regler
      prices: Priser
      look: Logo og farge
      recovery: Gjenopprettingskoder
    help:
      types: Slå av dem dere ikke tar imot. Les spørsmålene, for noen tall og krav kommer fra andre kommuner.
      rules: Vedtakene viser til sanitærreglementet. Rett hjemlene og standardtekstene til deres egne.
      prices: Uten pris er saken gratis, og en pris kan ikke gjelde bakover.
      look: De brukes på sidene og i brevene.
      recovery: Skriv ut dine, og be kollegaen gjøre det samme. Da kommer dere inn om telefonen blir borte.
  required: Må på plass
  optional: Kan vente
  done: På plass ({number})
  unknown: Kunne ikke sjekkes nå.
  on_server: "På serveren:"
  continue: Fortsett med oppsettet
  open_anyway: Åpne portalen likevel
  still_missing: Noe som må på plass, mangler fortsatt. Se listen over før du åpner.
  open_now: Åpne portalen nå
  save: Lagre og gå videre
  more_options: Flere valg
  municipalities: Kommunenummer
  municipalities_help: Fire siffer. Dekker dere flere kommuner, skiller du dem med komma.
  system_help: Sone 32 til og med Trøndelag, 33 i Nordland og Troms, 35 i Finnmark.
  contact_lead: Hvordan når folk dere? Dette står i alle brev, og der foretakene får hjelp med portalen og registreringen.
  office:
    title: Kontoret
    lead: Er dere to, får du og kollegaen din alle rollene dere trenger.
    email: E-postadressen til kollegaen
    away: Når en av dere er borte
    alone: Én person kan fatte vedtak alene
    alone_help: Hvert slikt vedtak blir logget. Du kan endre det per sakstype senere.
    larger: Vi er flere og vil fordele rollene selv
utility:
  title: Vannverket
  lead: Navn og farger vises på alle sider, og navnet står i brev og e-post.
  name: Navn
  short_name: Kort navn
  short_name_help: Der det er liten plass.
  logo: Logo
  logo_help: PNG, JPEG eller WebP, høyst 100 kB. Velg ingen fil for å få tilbake portalens egen.
  save_logo: Lagre logoen
  logo_text: Tekst ved logoen
  logo_text_help: Er feltet tomt, står navnet der.
  colours: Farger
  theme:
    fjord: Fjord (blå)
    furu: Furu (grønn)
    lyng: Lyng (lilla)
    hav: Hav (blågrønn)
    tegl: Tegl (rød)
    skifer: Skifer (grå)
  language: Eget språk
  language_help: Portalen finnes på alle tre språkene. Dette brukes når vi ikke vet hva leseren vil ha.
  private_forms: Skjema for privatpersoner
  private_forms_help: Adressen der innbyggerne finner sine skjema. Privatpersoner som kommer hit, får den.
  coordinate_system: Koordinatsystem
  coordinate_system_help: Gjelder innmålinger, soner og skjema. Det som er lagret, blir liggende der det er.
  centre: Hvor kartene åpner
  centre_help: Breddegrad og lengdegrad i desimalgrader, med komma mellom. Du kan kopiere dem fra et kart på nettet.
  professions: Fagområder dere arbeider med
  professions_help: Foretak velger blant disse, og kunngjøringer kan rettes mot dem. Foretak som alt har et annet fagområde, beholder det.
  contractors: Foretakene logger inn på
  operators: Dere logger inn på
  save: Lagre
refusal:
  NotAPicture: Filen er ikke et bilde vi kan vise.
  NoSuchLogo: Logoen finnes ikke lenger.
trail:
  did:
    logo_set: Byttet logo
    utility_described: Endret navn, farger eller oppsett av vannverket
    decided_alone: Fattet vedtak alene
alone:
  title: Vedtak alene
  lead: Vanligvis foreslår én person vedtaket, og en annen fatter det. Her kan dere la en godkjenner gjøre begge deler. Valget og hvert slikt vedtak blir logget.
  choose: Sakstyper én person kan avgjøre
field:
  own_address: Dette er din egen adresse. Skriv adressen til kollegaen.
