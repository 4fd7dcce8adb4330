trail:
  did:
    decision_corrected: Feil i vedtak retta
action:
  correct_decision: Rett ein feil i vedtaket
timeline:
  correct_decision: Feil i vedtaket er retta
reason:
  no_decision: Saka har ikkje noko vedtak å rette.
field:
  same_number: Kvart vilkår kan rettast, men ikkje fjernast eller delast. Trengst eit nytt vilkår, må vedtaket gjerast om.
  unchanged: Ingenting er endra.
decision:
  correct_words: For skrivefeil og andre openberre feil. Søkjaren får eit nytt brev som er merkt som retta og erstattar det første. Utfallet og datoen for vedtaket står.
  correct_conditions: Eitt vilkår på kvar linje, i same rekkjefølgje som før.
  client_name: Namnet på den vedtaket gjeld
  corrected_what: Kva er retta?
  corrected_help: Står i brevet til søkjaren.
  appeal_anew: Rettinga endrar innhaldet i vedtaket. Klagefristen byrjar på nytt.
  corrected: 'Retta {day}: {what}'
