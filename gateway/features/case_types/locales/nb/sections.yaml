type_sections:
  title: Kontroller, godkjenning og arbeid
  none: Ikke valgt
  never: Aldri
  position: Spørsmål {number}
  applies_when: Gjelder når svaret er
  applies_if: Gjelder når «{question}» er {answers}
  save_and_stay: Lagre og fortsett her
  removes_work: Sluttdokumentasjon, oppgaver og arbeid som meldes ferdig, fjernes også.
  is_answered: "{name} (besvart)"
  meaning:
    statement: En uttalelse
    permit_to_build: En tillatelse til å bygge
    permit_for_period: En tillatelse for en periode
    registration: En registrering av noe som finnes
    work_done: Svar på arbeid som alt er gjort
  name:
    approval: Hva en godkjenning betyr
    decision: Svar som står i brevet
    rules: Kontroller av svarene
    quick: Skjemaet på én side
    work: Arbeid etter godkjenning
    documentation: Sluttdokumentasjon
    duties: Oppgaver
    reported_done: Arbeid som meldes ferdig
  help:
    approval: Styrer kvittering, frister og brev. Den første som passer, gjelder. Passer ingen, er det en tillatelse til å bygge som arbeidet må vente på.
    decision: Uten eget valg viser vedtaket, svaret eller uttalelsen tall, alternativer og tabeller.
    rules: Stopper innsendingen når svarene ikke stemmer med hverandre.
    quick: En kortversjon for den vanligste bruken. Den virker også uten dekning.
    work: Hva foretaket kan bestille, og fristen for dokumentasjon.
    documentation: Det foretaket leverer når arbeidet er ferdig.
    duties: Krav som løper videre etter at saken er avsluttet.
    reported_done: En melding med disse svarene avsluttes når den godtas.
  entry:
    decision: Valgte svar
    work: Bestillinger, frist og hastearbeid
    documentation: Eget krav
    duties: Egen oppgave
  rule:
    waited: Datoen er minst et antall dager tilbake
    recent: Datoen er høyst et antall dager tilbake
    at_most: Tallet er ikke over en grense
    order: Tall eller datoer kommer i stigende rekkefølge
    within: Den andre datoen er høyst et antall dager etter den første
    past: Datoer er ikke fram i tid
    sum: Tall gir en oppgitt sum
    any_of: Minst ett av spørsmålene er besvart
    equal: Svarene er like
  term:
    limit: Grense
    warns: Skal det bare være en advarsel, som foretaket kan bekrefte?
    means: Godkjenningen er
    waits: Må søkeren vente på svaret?
    note: Egen setning i kvitteringen, på saken og i brevet
    passed: Gjelder bare når disse datoene var passert ved innsendingen
    states: Svar som brevet lister opp
    unless: Unntak
    orders_unless: Unntak fra det som kan bestilles
    fields: Svar som kontrolleres
    total: Spørsmålet med summen
    days: Antall dager
    says: Feilmelding til foretaket
    said_at: Vis feilmeldingen ved
    when: Når gjelder det?
    title: Overskrift
    ask: Spørsmål på siden
    preset: Forhåndsutfylte svar
    today: Dagens dato
    scan: Strekkoder
    scan_into: Les «{name}» fra et bilde som legges i
    scan_title: Navn på bildet til «{name}»
    orders: Foretaket kan bestille
    documentation_weeks: Uker fra ferdig arbeid til dokumentasjonen må være levert
    orders_first: Må bestilles før arbeidet starter
    urgent: Etter hastearbeid
    after_urgent_work: Skal denne sakstypen sendes inn etter hastearbeid?
    urgent_why: Spørsmålet som får beskrivelsen av hendelsen
    urgent_answer: Forhåndsutfylt svar på «{name}»
    label: Navn
    help: Hjelpetekst
    kind: Type vedlegg
    required: Må det leveres?
    on_site: Fotograferes det før grøften fylles igjen?
    follows: Fristen regnes fra
    approval: Godkjenningen
    completion: Ferdig arbeid
    counted_from: Eller fra denne datoen, hvis den er senere
    due_months: Måneder til første frist
    due_weeks: Uker i tillegg
    is_the_work: Er oppgaven utført når arbeidet meldes ferdig?
    every_months: Måneder mellom hver gjentakelse
    number: Tall som foretaket skal oppgi
    date: Datoen arbeidet ble gjort
    answered: Må også være besvart
    delivered_by: Vedlegget som leverer «{name}»
