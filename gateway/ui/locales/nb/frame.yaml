portal:
  contractor: Entreprenørportalen
  operator: Operatørportalen
frame:
  browser: Nettleseren
  too_old: Nettleseren din er for gammel for portalen, så noe kan se feil ut eller ikke virke. Bruk en ny utgave av Chrome, Edge, Firefox eller Safari.
  skip: Hopp til innholdet
  menu: Meny
  main_menu: Hovedmeny
  about: Om portalen
  contact_and_about: Kontakt og om portalen
  back: Tilbake
  language: Språk
  newer: Ny versjon av portalen er klar. Det du har skrevet i et utkast, er lagret.
  reload: Last på nytt
contact:
  title: Kontakt oss
  none: Kontaktpunktene er ikke tilgjengelige akkurat nå.
  purpose:
    portal_help: Hjelp med portalen
    case_help: Spørsmål om en sak
    emergency: Akutt
    firm_registration: Registrering av foretak
    invoice: Faktura og gebyr
    project: Prosjektet
idle:
  warning: Du blir logget ut om under ett minutt, fordi ingen har brukt siden.
  go_on: Fortsett
list:
  searched_for: "Ingen saker passer med det du skrev. Her er treffene på «{found}»."
  found_in_message: "Fra en beskjed:"
  found_in: "Fra skjemaet:"
  search_all: "Søk i alle saker"
  search: Søk
  more: Neste side
  first: Første side
  pages: Flere sider
  show_content: Vis innholdet
  and: ' og '
answer:
  'yes': Ja
  'no': Nei
form:
  error_prefix: 'Feil:'
  confirm_questions: Ja, fortsett likevel
  questions: Les dette før du går videre
  unsent_texts: "Dette skrev du:"
  choose: Velg
  optional: (valgfritt)
  characters_left: '{number} tegn igjen'
  characters_over: '{number} tegn for mye'
  saved_now: 'Nå er dette lagret: {text}'
  empty_now: Nå er feltet tomt.
  copy: Kopier
  copied: Kopiert
error:
  status: Feil {status}
  again: Prøv igjen
  front: Til forsiden
  emergency: 'Er det akutt, så ring:'
  reference: 'Oppgi denne referansen når du kontakter oss: {id}'
  advice:
    '404': Adressen kan være feil skrevet, eller du har ikke tilgang til det som ligger her.
    '403': Logg inn med en bruker som har tilgang, eller ta kontakt med oss.
    '413': Velg en mindre fil, eller del innholdet opp.
    '429': Vent litt og prøv igjen.
    '500': Vi er varslet. Det du har lagret, er trygt.
    '503': Det du har lagret, er trygt. Vent noen sekunder og prøv igjen.
    '504': Det er trygt å prøve igjen. Ingenting blir sendt to ganger.
    other: Gå tilbake og prøv igjen. Ta kontakt med oss hvis det ikke hjelper.
  outage: Portalen er utilgjengelig. Prøv igjen om noen minutter.
