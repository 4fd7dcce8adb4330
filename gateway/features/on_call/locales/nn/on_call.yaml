on_call:
  label: Vakt no
  line:
    first: Vakt
    second: Bakvakt
    leader: Vaktleiar
  nobody: Ingen har vakt
  sms_blocked: "{blocked} har sperra SMS frå portalen. Send START frå den telefonen til {phone}."
  unreachable: Kan ikkje ringjast
  has_it: '{name} har vakt no. Finn ein vikar før du tek bort rolla eller tilgangen.'
  lost_it: '{name} står som vakt no, men kan ikkje lenger ringjast. Finn ein vikar.'
  at: kl. {time}
  until: til
  until_further: inntil vidare
  next: 'Neste:'
roster:
  title: Vaktplan
  lead: Den som har vakt, blir ringt først når nokon melder ei akutt hending. Deretter ringjer vi bakvakta og vaktleiaren.
  none: Ingen vaktplan enno
  none_words: Vi ringjer reservetelefonane til nokon har vakt.
  flaws: Dette må ordnast
  fault:
    nobody: ingen har vakt.
    unreachable: vi kan ikkje ringje {name}. Personen manglar mobilnummer eller har ikkje lenger rolla vakt.
    twice: '{name} har to vakter samtidig.'
  holiday: Med heilagdag
  later: Seinare vakter
  further: Vis eit halvt år fram
  swap: Be nokon ta vakta di
  own_shift: Kva vakt?
  colleague: Kven spør du?
  for_shift: '{name}, mot at du tek {shift}'
  ask: Spør
  swap_asked: '{name} spør om du kan ta ei vakt'
  swap_mine: Du har spurt {name}
  swap_doubles: Med dette bytet får {name} to vakter samstundes.
  in_return: 'Til gjengjeld tek {name}:'
  in_return_you: 'Til gjengjeld tek du:'
  answer:
    accept: Ja, eg tek ho
    decline: Nei, eg kan ikkje
    withdraw: Trekk spørsmålet
  override: Set inn vikar
  override_words: Vikaren har vakta i denne tida, same kven som står i turnusen.
  made_by: Sett inn av {name}
  line: Vakt eller bakvakt
  person: Kven
  from: Frå
  to: Til
  save: Lagre
  remove: Fjern
  remove_rotation: Fjern turnusen
  remove_words: Turnusen før denne gjeld vidare. Er det ingen, står linja utan vakt.
  remove_yes: Ja, fjern han
  rotation: Endre turnusen
  rotation_words: Turnusen gjeld frå datoen du vel, til ein nyare tek over. Er datoen passert, gjeld turnusen frå no, og rekkjefølgja blir talt frå datoen. Vel ingen personar dersom vakta ikkje skal vere bemanna.
  begins: Frå {day} kl. {time}
  begins_on: Frå dato
  hand_over: Vaktskifte kl.
  turn: Kor lenge har kvar vakta?
  every:
    '1': Eitt døgn
    '7': Éi veke
  people: Kven går i turnusen?
  turn_of: Nummer {number}
  empty: Ingen
  phones: Reservetelefonar
  phones_words: Desse blir ringde når ingen i vaktplanen tek hendinga. Eitt nummer på kvar linje.
  test: Prøv varslinga
  test_words: Vi ringjer mobilen din og sender ein SMS, slik vi gjer når noko skjer.
  test_me: Ring meg no
  rung: Vi ringjer deg no.
  calendar: Vaktene dine kjem med.
field:
  shift_gained: "{name} får vakt frå {starts} til {ends}. Seinare vakter kan òg bli endra."
  all_shifts_lost: "{name} mistar alle vaktene sine i denne turnusen frå {starts}."
  shift_lost: "{name} mistar vakt frå {starts} til {ends}. Seinare vakter kan òg bli endra."
  shift_unstaffed: "Ingen har denne vakta frå {starts}."
  override_mismatch: "{name} har bytt til seg vakta eller er vikar frå {starts} til {ends}. Det gjeld framleis, men passar ikkje lenger med vakta i turnusen."
  swap_mismatch: "{name} skulle ta vakta frå {starts} til {ends} i eit byte som ventar på svar, og som ikkje lenger passar med vakta i turnusen."
  rotation_resumes: "Den tidlegare turnusen frå {starts} gjeld igjen."
escalation:
  title: Slik varslar vi
  lead: Kven som blir varsla, korleis, og kor lenge vi ventar på svar.
  then: Svarar ingen, ringjer vi reservetelefonane og byrjar på nytt.
  step: Steg {number}
  who: Kven
  how: Korleis
  calls:
    'yes': Ring og send SMS
    'no': Berre SMS
  minutes: Minutt å svare på
  times: Kor mange gonger før vi ringjer reservetelefonane
incoming:
  place: Anrop til vakttelefonen
  outcome:
    answered: Vakta svara.
    unanswered: Ingen svara.
    given_up: Innringjaren la på før nokon svara.
  call_back: Ring tilbake.
  caller: Innringjar
  hidden: Innringjar med skjult nummer
  press: Anrop til vakttelefonen. Trykk 1 for å svare.
  thanks: Takk. Vi ringjer deg så snart vi kan. Er det fare for liv, ring 110.
  say_it: Vi får ikkje tak i vakta akkurat no. Sei namnet og telefonnummeret ditt, kvar det er og kva som har skjedd. Vi ringjer deg så snart vi kan.
