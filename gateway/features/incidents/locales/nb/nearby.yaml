digging:
  title: Arbeid i nærheten
  away: '{what}, {metres} m unna'
  more: '{count} til i nærheten'
  trench:
    started: Graving pågår
    planned: Graving er planlagt nå
  water_off: Vannet er stengt
  shut_off: Avstenging i dag
  order: Avstenging {number}
  none: Portalen kjenner ikke til graving eller avstenging innen {metres} m. Andre kan likevel grave der.
  unavailable: Vi får ikke hentet arbeid i nærheten nå. Varslingen og resten av siden virker. Last siden på nytt om litt.
  no_position: Vi fant ikke stedet på kartet, så vi vet ikke om noen graver der.
  no_contact: Saken oppgir ikke noe telefonnummer.
  surveys: Innmålt de siste to årene
  surveys_help: Disse ledningene mangler kanskje i ledningskartet.
  unchecked: Ikke kontrollert
