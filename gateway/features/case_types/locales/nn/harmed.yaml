harmed:
  title: Saker som bør sjåast over
  lead: Desse sakene vart sende inn på eit eldre skjema, som ikkje sa kva ei godkjenning tyder.
  none: Ingen saker treng å sjåast over.
  heading:
    lapsed_in_use: Fall bort, men kan vere i bruk
    not_a_permit: Fråsegner som ser ut som løyve
    period_too_long: Mellombelse tilknytingar på over eitt år
    billing_missed: Målar eller gebyrstopp som ikkje nådde faktureringa
  remedy:
    lapsed_in_use: Godkjenninga skulle ikkje hatt oppstartsfrist. Opne saka att om ho framleis gjeld.
    not_a_permit: Føretaket kan melde oppstart og bestille arbeid. Minn om at detaljplanane må godkjennast først, og avslutt saka.
    period_too_long: Avtal ein ny sluttdato med føretaket, eller be om ein ny søknad.
    billing_missed: Saka ventar under Vassmålarar. Sjekk om faktureringa alt er retta, før du registrerer henne.
