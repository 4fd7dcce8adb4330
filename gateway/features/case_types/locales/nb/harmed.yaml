harmed:
  title: Saker som bør ses over
  lead: Disse sakene ble sendt inn på et eldre skjema, som ikke sa hva en godkjenning betyr.
  none: Ingen saker trenger å ses over.
  heading:
    lapsed_in_use: Falt bort, men kan være i bruk
    not_a_permit: Uttalelser som ser ut som tillatelser
    period_too_long: Midlertidige tilknytninger på over ett år
    billing_missed: Måler eller gebyrstopp som ikke nådde faktureringen
  remedy:
    lapsed_in_use: Godkjenningen skulle ikke hatt oppstartsfrist. Åpne saken igjen hvis den fortsatt gjelder.
    not_a_permit: Foretaket kan melde oppstart og bestille arbeid. Minn om at detaljplanene må godkjennes først, og avslutt saken.
    period_too_long: Avtal en ny sluttdato med foretaket, eller be om en ny søknad.
    billing_missed: Saken venter under Vannmålere. Sjekk om faktureringen alt er rettet, før du registrerer den.
