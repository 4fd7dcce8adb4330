ready:
  title: Klart til å åpne?
  lead: Dette trenger dere før foretakene kan begynne. Siden sjekkes på nytt hver gang den åpnes.
  count: "{done} av {all} er på plass."
  see_to: Ordne det
  state:
    ready: På plass
    missing: Mangler
    unknown: Ikke svar nå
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
  point:
    sms: SMS kommer fram
    email: E-post kommer fram
    encryption: Nettadressene er krypterte
    clock: Klokka går riktig
    files: Filer kan lagres
    backup: Det er tatt sikkerhetskopi
    office: Tekstdokumenter og regneark kan vises
    administrators: To administratorer
    caseworkers: Noen som behandler saker
    approvers: Noen som godkjenner
    registrars: Noen som godkjenner foretak
    zones: Soner
    contacts: Kontaktpunkter
    on_call: Noen har vakt
    opening: Dato for åpning
  help:
    sms: Ingen melding er levert i det siste, eller den siste kom ikke fram. Under Drift står det hva leverandøren svarte.
    email: Ingen e-post er sendt i det siste, eller den siste ble ikke tatt imot. Under Drift står det hva e-posttjeneren svarte.
    encryption: Begge portalene må ha adresser som begynner med https. Den som drifter portalen, ordner det.
    clock: Klokka på maskinen går feil, eller er ikke sjekket. Da virker ikke koder fra autentiseringsapper. Den som drifter portalen, ordner det.
    files: Lageret for filer svarer ikke. Den som drifter portalen, ordner det.
    backup: Det er ikke tatt sikkerhetskopi siden i går. Den som drifter portalen, ordner det.
    office: LibreOffice mangler der portalen kjører, eller kan ikke skjermes fra resten av maskinen. Slike filer må lastes ned for å leses. Den som drifter portalen, ordner det.
    administrators: Inviter én til. Mister du telefonen, er det en annen administrator som må slippe deg inn.
    caseworkers: Inviter minst én saksbehandler.
    approvers: Inviter minst én godkjenner. Ingen godkjenner sitt eget forslag.
    registrars: Inviter noen som godkjenner foretakene som vil inn.
    zones: Lag minst én sone, så sakene kommer til noen.
    contacts: Fyll ut Vaktsentralen, hjelp med portalen og registrering av foretak.
    on_call: Ingen har vakt nå. Sett opp vaktplanen, så noen blir ringt når det haster.
    opening: Velg når foretakene kan begynne å sende inn.
utility:
  title: Vannverket
  lead: Navn og farger vises på alle sider, og navnet står i brev og e-post.
  name: Navn
  short_name: Kort navn
  short_name_help: Der det er liten plass, for eksempel i SMS.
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
  coordinate_system: Innmålinger leveres i
  coordinate_system_help: Filer i et annet koordinatsystem får en merknad.
  centre: Hvor kartene åpner
  centre_help: Breddegrad og lengdegrad, for eksempel 60.39, 5.32.
  professions: Fagområder dere arbeider med
  professions_help: Foretak velger blant disse, og nyheter og fagdager kan rettes mot dem. Foretak som alt har et annet fagområde, beholder det.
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
