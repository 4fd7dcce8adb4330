practice:
  mark: ØVELSE
  words: Ingenting her er ekte, og ingenting blir sendt ut.
  enter: Øv deg i {name}
  title: Øving
  lead: Her prøver du begge sider av en sak. Øvelsen er din egen, ingen andre ser den. Den varer til i natt.
  side:
    contractor: Nå er du {name} i foretaket {firm}.
    operator: Nå er du {name} hos vannverket.
  switch:
    contractor: Bytt til vannverket
    operator: Bytt til foretaket
  who:
    contractor: Foretaket
    operator: Vannverket
  tasks: Følg en sak fra start til slutt
  coming: Vi gjør klar sakene. Det tar noen sekunder.
  open: Åpne saken
  done: Gjort
  task:
    submit: Send inn en rørleggermelding
    assign: Ta saken
    request_information: Be om noe som mangler
    supplement: Svar på mangelbrevet
    accept_notice: Ta meldingen til etterretning
    deliver_completion: Meld arbeidet ferdig
    deliver_item: Lever dokumentasjonen
    approve_documentation: Godkjenn dokumentasjonen
  how:
    submit: Utkastet er fylt ut, med vedlegg. Se over det, og velg «{button}».
    assign: Velg «{button}» på saken.
    request_information: Velg «{button}», og spør om hva som helst, for eksempel hvor måleren skal sitte.
    supplement: Velg «{button}». Et kort svar er nok.
    accept_notice: Velg «{first}», og så «{button}». Da kan arbeidet begynne.
    deliver_completion: Velg «{button}».
    deliver_item: Velg «{button}». Skriv noe om måleren, eller legg ved et bilde.
    approve_documentation: Velg «{button}». Da er saken ferdig.
  all_done: Saken er ferdig
  all_done_words: Du har vært gjennom alt, fra begge sider. Prøv gjerne mer nedenfor.
  more: Prøv mer
  try_cases: Se saker i alle stadier, og svar på det som mangler
  try_report: Meld en vannlekkasje til vakten
  try_queue: Behandle sakene som venter, og avgjør det en kollega har foreslått
  try_orders: Planlegg bestillingene
  try_duty: Ta vakten, en lekkasje er meldt
  try_colleague: Bli kollegaen din, som avgjør det du selv foreslår
  nobody_comes: Dette er en øvelse, og ingen rykker ut
  ring_if_meant: Er det en ekte lekkasje, må du ringe {phone}.
  messages: Dette ville blitt sendt
  messages_words: Slik ville SMS-er, e-poster og oppringninger sett ut. Ingen av dem har gått ut.
  earlier: Tidligere meldinger
  no_messages: Ingen meldinger ennå.
  anew: Begynn på nytt
  anew_words: Alt du har gjort her, blir borte, og sakene er som da du kom.
  leave: Tilbake til portalen
practices:
  title: Øving
  lead: Alle med en konto kan øve i sin egen utgave av portalen. Hver øvelse slettes om natten.
  going_on:
    one: '{count} øver nå.'
    other: '{count} øver nå.'
  end_words: Alle som øver, begynner på nytt neste gang de går inn.
  end: Avslutt alle øvelser
security:
  method:
    practice: Inngang til øving
refusal:
  NoTraining: Det finnes ikke noe vannverk å øve i her.
  NotPractising: Dette finnes bare når du øver.
  TooManyPractices: Du har begynt på nytt mange ganger.
refusal_detail:
  TooManyPractices: Øvelsen din er som før. Du kan begynne på nytt om {wait}.
trail:
  did:
    practices_ended: Avsluttet alle øvelser
    practice_erased: Slettet en øvelse
