on_call:
  label: Vakt nå
  line:
    first: Vakt
    second: Bakvakt
    leader: Vaktleder
  nobody: Ingen har vakt
  sms_blocked: "{blocked} har sperret SMS fra portalen. Send START fra den telefonen til {phone}."
  unreachable: Kan ikke ringes
  has_it: '{name} har vakt nå. Finn en vikar før du tar bort rollen eller tilgangen.'
  lost_it: '{name} står som vakt nå, men kan ikke lenger ringes. Finn en vikar.'
  at: kl. {time}
  until: til
  until_further: inntil videre
  next: 'Neste:'
roster:
  title: Vaktplan
  lead: Den som har vakt, blir ringt først når noen melder en akutt hendelse. Deretter ringer vi bakvakten og vaktlederen.
  none: Ingen vaktplan ennå
  none_words: Vi ringer reservetelefonene til noen har vakt.
  flaws: Dette må ordnes
  fault:
    nobody: ingen har vakt.
    unreachable: vi kan ikke ringe {name}. Personen mangler mobilnummer eller har ikke lenger rollen vakt.
    twice: '{name} har to vakter samtidig.'
  holiday: Med helligdag
  later: Senere vakter
  further: Vis et halvt år fram
  swap: Be noen ta vakten din
  own_shift: Hvilken vakt?
  colleague: Hvem spør du?
  for_shift: '{name}, mot at du tar {shift}'
  ask: Spør
  swap_asked: '{name} spør om du kan ta en vakt'
  swap_mine: Du har spurt {name}
  swap_doubles: Med dette byttet får {name} to vakter samtidig.
  in_return: 'Til gjengjeld tar {name}:'
  in_return_you: 'Til gjengjeld tar du:'
  answer:
    accept: Ja, jeg tar den
    decline: Nei, jeg kan ikke
    withdraw: Trekk spørsmålet
  override: Sett inn vikar
  override_words: Vikaren har vakten i denne tiden, uansett hvem som står i turnusen.
  made_by: Satt inn av {name}
  line: Vakt eller bakvakt
  person: Hvem
  from: Fra
  to: Til
  save: Lagre
  remove: Fjern
  remove_rotation: Fjern turnusen
  remove_words: Turnusen før denne gjelder videre. Er det ingen, står linjen uten vakt.
  remove_yes: Ja, fjern den
  rotation: Endre turnusen
  rotation_words: Turnusen gjelder fra datoen du velger, til en nyere tar over. Er datoen passert, gjelder turnusen fra nå, og rekkefølgen telles fra datoen. Velg ingen personer hvis vakten ikke skal være bemannet.
  begins: Fra {day} kl. {time}
  begins_on: Fra dato
  hand_over: Vaktskifte kl.
  turn: Hvor lenge har hver vakten?
  every:
    '1': Ett døgn
    '7': Én uke
  people: Hvem går i turnusen?
  turn_of: Nummer {number}
  empty: Ingen
  phones: Reservetelefoner
  phones_words: Disse blir ringt når ingen i vaktplanen tar hendelsen. Ett nummer på hver linje.
  test: Prøv varslingen
  test_words: Vi ringer mobilen din og sender en SMS, slik vi gjør når noe skjer.
  test_me: Ring meg nå
  rung: Vi ringer deg nå.
  calendar: Vaktene dine kommer med.
field:
  shift_gained: "{name} får vakt fra {starts} til {ends}. Senere vakter kan også bli endret."
  all_shifts_lost: "{name} mister alle vaktene sine i denne turnusen fra {starts}."
  shift_lost: "{name} mister vakt fra {starts} til {ends}. Senere vakter kan også bli endret."
  shift_unstaffed: "Ingen har denne vakten fra {starts}."
  override_mismatch: "{name} har byttet til seg vakten eller er vikar fra {starts} til {ends}. Det gjelder fortsatt, men passer ikke lenger med vakten i turnusen."
  swap_mismatch: "{name} skulle ta vakten fra {starts} til {ends} i et ubesvart bytte, som ikke lenger passer med vakten i turnusen."
  rotation_resumes: "Den tidligere turnusen fra {starts} gjelder igjen."
escalation:
  title: Slik varsler vi
  lead: Hvem som blir varslet, hvordan, og hvor lenge vi venter på svar.
  then: Svarer ingen, ringer vi reservetelefonene og begynner på nytt.
  step: Trinn {number}
  who: Hvem
  how: Hvordan
  calls:
    'yes': Ring og send SMS
    'no': Bare SMS
  minutes: Minutter å svare på
  times: Antall ganger før vi ringer reservetelefonene
incoming:
  place: Anrop til vakttelefonen
  outcome:
    answered: Vakten svarte.
    unanswered: Ingen svarte.
    given_up: Innringeren la på før noen svarte.
  call_back: Ring tilbake.
  caller: Innringer
  hidden: Innringer med skjult nummer
  press: Anrop til vakttelefonen. Trykk 1 for å svare.
  thanks: Takk. Vi ringer deg så snart vi kan. Er det fare for liv, ring 110.
  say_it: Vi får ikke tak i vakten akkurat nå. Si navnet og telefonnummeret ditt, hvor det er og hva som har skjedd. Vi ringer deg så snart vi kan.
