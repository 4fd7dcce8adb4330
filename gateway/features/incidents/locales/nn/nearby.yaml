digging:
  title: Arbeid i nærleiken
  away: '{what}, {metres} m unna'
  more: '{count} til i nærleiken'
  trench:
    started: Graving er i gang
    planned: Graving er planlagd no
  water_off: Vatnet er stengt
  shut_off: Avstenging i dag
  order: Avstenging {number}
  none: Portalen kjenner ikkje til graving eller avstenging innan {metres} m. Andre kan likevel grave der.
  unavailable: Vi får ikkje henta arbeid i nærleiken no. Varslinga og resten av sida verkar. Last sida på nytt om litt.
  no_position: Vi fann ikkje staden på kartet, så vi veit ikkje om nokon grev der.
  no_contact: Saka oppgir ikkje noko telefonnummer.
  surveys: Innmålt dei siste to åra
  surveys_help: Desse leidningane manglar kanskje i leidningskartet.
  unchecked: Ikkje kontrollert
