portal:
  contractor: Entreprenørportalen
  operator: Operatørportalen
frame:
  browser: Nettlesaren
  too_old: Nettlesaren din er for gammal for portalen, så noko kan sjå feil ut eller ikkje verke. Bruk ei ny utgåve av Chrome, Edge, Firefox eller Safari.
  skip: Hopp til innhaldet
  menu: Meny
  main_menu: Hovudmeny
  about: Om portalen
  contact_and_about: Kontakt og om portalen
  back: Tilbake
  language: Språk
  newer: Ny versjon av portalen er klar. Det du har skrive i eit utkast, er lagra.
  reload: Last på nytt
contact:
  title: Kontakt oss
  none: Kontaktpunkta er ikkje tilgjengelege akkurat no.
  purpose:
    portal_help: Hjelp med portalen
    case_help: Spørsmål om ei sak
    emergency: Akutt
    firm_registration: Registrering av føretak
    invoice: Faktura og gebyr
    project: Prosjektet
idle:
  warning: Du blir logga ut om under eitt minutt, fordi ingen har brukt sida.
  go_on: Hald fram
list:
  searched_for: "Ingen saker passar med det du skreiv. Her er treffa på «{found}»."
  found_in_message: "Frå ein beskjed:"
  found_in: "Frå skjemaet:"
  search_all: "Søk i alle saker"
  search: Søk
  more: Neste side
  first: Første side
  pages: Fleire sider
  show_content: Vis innhaldet
  and: ' og '
answer:
  'yes': Ja
  'no': Nei
form:
  error_prefix: 'Feil:'
  confirm_questions: Ja, hald fram likevel
  questions: Les dette før du går vidare
  unsent_texts: "Dette skreiv du:"
  choose: Vel
  optional: (valfritt)
  characters_left: '{number} teikn att'
  characters_over: '{number} teikn for mykje'
  saved_now: 'No er dette lagra: {text}'
  empty_now: No er feltet tomt.
  copy: Kopier
  copied: Kopiert
error:
  status: Feil {status}
  again: Prøv igjen
  front: Til framsida
  emergency: 'Er det akutt, så ring:'
  reference: 'Oppgje denne referansen når du kontaktar oss: {id}'
  advice:
    '404': Adressa kan vere feil skriven, eller du har ikkje tilgang til det som ligg her.
    '403': Logg inn med ein brukar som har tilgang, eller ta kontakt med oss.
    '413': Vel ei mindre fil, eller del innhaldet opp.
    '429': Vent litt og prøv igjen.
    '500': Vi er varsla. Det du har lagra, er trygt.
    '503': Det du har lagra, er trygt. Vent nokre sekund og prøv igjen.
    '504': Det er trygt å prøve igjen. Ingenting blir sendt to gonger.
    other: Gå tilbake og prøv igjen. Ta kontakt med oss om det ikkje hjelper.
  outage: Portalen er utilgjengeleg. Prøv igjen om nokre minutt.
