sent_message:
  colleague_mentioned: Nevnt i et internt notat
trail:
  did:
    colleagues_mentioned: Kollega nevnt i et notat
field:
  mention_ambiguous: "Navnet etter @ passer på flere: {names}. Skriv hele navnet."
workbench:
  side: "Fakta, beskjeder og saksgang"
  present: "Har også saken åpen: {names}"
  finished: "Ferdig med {number}. Status: {status}."
  this_is_next: "Dette er neste sak."
  back_to: "Tilbake til {number}"
  to_list: "Til sakslisten"
  on_property: "Andre saker på eiendommen ({count})"
  none_on_property: "Ingen andre saker har samme gårds- og bruksnummer."
  older: "Eldre saker"
  search_property: "Søk etter alle saker på {property}"
  all_actions: "Handlinger"
  and_next: "{action} og gå til neste"
  go_next: "Gå til neste"
  letter: "Brevet slik det er foreslått"
  letter_unavailable: "Brevet kan ikke vises nå. Dette er teksten i forslaget."
  mention_help: "Skriv @ og et navn for å varsle en kollega."
  colleagues: "Kolleger"
  notified: "Varsel til {names}"
  distance: "{metres} m fra eiendommen"
  noted_status: "Tatt til etterretning"
  noted: "Meldingen er tatt til etterretning."
  noted_for_firm: "Meldingen er tatt til etterretning. Sjekk at dere har tillatelsene dere trenger, før dere starter."
  noted_order_first: "Meldingen er tatt til etterretning. Før dere starter, må dere bestille: {work}."
  edit_decision: "Endre vedtaket først"
  add_document: "Søkeren ber om et dokument. Velg «Legg til dokument», og legg det i saken som utgående. Så kan du avslutte saken."
  decide_dispensation: "Meldingen har en søknad om dispensasjon. Svar på den i et vedtak."
  accept_or_take: "Er alt i orden, tar du meldingen til etterretning. Ellers tar du saken og ber om opplysninger."
  more_actions: Flere handlinger
  manage: Fordeling, foretak og innsyn
