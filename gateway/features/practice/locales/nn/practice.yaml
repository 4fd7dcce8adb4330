practice:
  mark: ØVING
  words: Ingenting her er ekte, og ingenting blir sendt ut.
  enter: Øv deg i {name}
  title: Øving
  lead: Her prøver du begge sider av ei sak. Øvinga er di eiga, ingen andre ser ho. Ho varer til i natt.
  side:
    contractor: No er du {name} i føretaket {firm}.
    operator: No er du {name} hos vassverket.
  switch:
    contractor: Byt til vassverket
    operator: Byt til føretaket
  who:
    contractor: Føretaket
    operator: Vassverket
  tasks: Følg ei sak frå start til slutt
  coming: Vi gjer klar sakene. Det tek nokre sekund.
  open: Opne saka
  done: Gjort
  task:
    submit: Send inn ei røyrleggjarmelding
    assign: Ta saka
    request_information: Be om noko som manglar
    supplement: Svar på mangelbrevet
    accept_notice: Ta meldinga til etterretning
    deliver_completion: Meld arbeidet ferdig
    deliver_item: Lever dokumentasjonen
    approve_documentation: Godkjenn dokumentasjonen
  how:
    submit: Utkastet er fylt ut, med vedlegg. Sjå over det, og vel «{button}».
    assign: Vel «{button}» på saka.
    request_information: Vel «{button}», og spør om kva som helst, til dømes kvar målaren skal sitje.
    supplement: Vel «{button}». Eit kort svar er nok.
    accept_notice: Vel «{first}», og så «{button}». Då kan arbeidet byrje.
    deliver_completion: Vel «{button}».
    deliver_item: Vel «{button}». Skriv noko om målaren, eller legg ved eit bilete.
    approve_documentation: Vel «{button}». Då er saka ferdig.
  all_done: Saka er ferdig
  all_done_words: Du har vore gjennom alt, frå begge sider. Prøv gjerne meir nedanfor.
  more: Prøv meir
  try_cases: Sjå saker i alle stadium, og svar på det som manglar
  try_report: Meld ein vasslekkasje til vakta
  try_queue: Behandle sakene som ventar, og avgjer det ein kollega har foreslått
  try_orders: Planlegg bestillingane
  try_duty: Ta vakta, ein lekkasje er meld
  try_colleague: Bli kollegaen din, som avgjer det du sjølv foreslår
  nobody_comes: Dette er ei øving, og ingen rykkjer ut
  ring_if_meant: Er det ein ekte lekkasje, må du ringje {phone}.
  messages: Dette ville blitt sendt
  messages_words: Slik ville SMS-ar, e-postar og oppringingar sett ut. Ingen av dei har gått ut.
  earlier: Tidlegare meldingar
  no_messages: Ingen meldingar enno.
  anew: Begynn på nytt
  anew_words: Alt du har gjort her, blir borte, og sakene er som då du kom.
  leave: Tilbake til portalen
practices:
  title: Øving
  lead: Alle med ein konto kan øve i si eiga utgåve av portalen. Kvar øving blir sletta om natta.
  going_on:
    one: '{count} øver no.'
    other: '{count} øver no.'
  end_words: Alle som øver, byrjar på nytt neste gong dei går inn.
  end: Avslutt alle øvingar
security:
  method:
    practice: Inngang til øving
refusal:
  NoTraining: Det finst ikkje noko vassverk å øve i her.
  NotPractising: Dette finst berre når du øver.
  TooManyPractices: Du har byrja på nytt mange gonger.
refusal_detail:
  TooManyPractices: Øvinga di er som før. Du kan byrje på nytt om {wait}.
trail:
  did:
    practices_ended: Avslutta alle øvingar
    practice_erased: Sletta ei øving
