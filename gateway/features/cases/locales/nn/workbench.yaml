sent_message:
  colleague_mentioned: Nemnd i eit internt notat
trail:
  did:
    colleagues_mentioned: Kollega nemnd i eit notat
field:
  mention_ambiguous: "Namnet etter @ passar på fleire: {names}. Skriv heile namnet."
workbench:
  side: "Fakta, beskjedar og saksgang"
  present: "Har òg saka open: {names}"
  finished: "Ferdig med {number}. Status: {status}."
  this_is_next: "Dette er neste sak."
  back_to: "Tilbake til {number}"
  to_list: "Til sakslista"
  on_property: "Andre saker på eigedommen ({count})"
  none_on_property: "Ingen andre saker har same gards- og bruksnummer."
  older: "Eldre saker"
  search_property: "Søk etter alle saker på {property}"
  all_actions: "Handlingar"
  and_next: "{action} og gå til neste"
  go_next: "Gå til neste"
  letter: "Brevet slik det er foreslått"
  letter_unavailable: "Brevet kan ikkje visast no. Dette er teksten i forslaget."
  mention_help: "Skriv @ og eit namn for å varsle ein kollega."
  colleagues: "Kollegaer"
  notified: "Varsel til {names}"
  distance: "{metres} m frå eigedommen"
  noted_status: "Teken til etterretning"
  noted: "Meldinga er teken til etterretning."
  noted_for_firm: "Meldinga er teken til etterretning. Sjekk at de har løyva de treng, før de startar."
  noted_order_first: "Meldinga er teken til etterretning. Før de startar, må de bestille: {work}."
  edit_decision: "Endre vedtaket først"
  add_document: "Søkjaren ber om eit dokument. Vel «Legg til dokument», og legg det i saka som utgåande. Så kan du avslutte saka."
  decide_dispensation: "Meldinga har ein søknad om dispensasjon. Svar på han i eit vedtak."
  accept_or_take: "Er alt i orden, tek du meldinga til etterretning. Elles tek du saka og ber om opplysningar."
  more_actions: Fleire handlingar
  manage: Fordeling, føretak og innsyn
