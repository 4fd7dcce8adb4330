trail:
  did:
    decision_corrected: Feil i vedtak rettet
action:
  correct_decision: Rett en feil i vedtaket
timeline:
  correct_decision: Feil i vedtaket er rettet
reason:
  no_decision: Saken har ikke noe vedtak å rette.
field:
  same_number: Hvert vilkår kan rettes, men ikke fjernes eller deles. Trengs et nytt vilkår, må vedtaket omgjøres.
  unchanged: Ingenting er endret.
decision:
  correct_words: For skrivefeil og andre åpenbare feil. Søkeren får et nytt brev som er merket som rettet og erstatter det første. Utfallet og datoen for vedtaket står.
  correct_conditions: Ett vilkår på hver linje, i samme rekkefølge som før.
  client_name: Navnet på den vedtaket gjelder
  corrected_what: Hva er rettet?
  corrected_help: Står i brevet til søkeren.
  appeal_anew: Rettelsen endrer innholdet i vedtaket. Klagefristen begynner på nytt.
  corrected: 'Rettet {day}: {what}'
