type_sections:
  title: Kontrollar, godkjenning og arbeid
  none: Ikkje valt
  never: Aldri
  position: Spørsmål {number}
  applies_when: Gjeld når svaret er
  applies_if: Gjeld når «{question}» er {answers}
  save_and_stay: Lagre og hald fram her
  removes_work: Sluttdokumentasjon, oppgåver og arbeid som blir meldt ferdig, blir òg fjerna.
  is_answered: "{name} (svart på)"
  meaning:
    statement: Ei fråsegn
    permit_to_build: Eit løyve til å byggje
    permit_for_period: Eit løyve for ein periode
    registration: Ei registrering av noko som finst
    work_done: Svar på arbeid som alt er gjort
  name:
    approval: Kva ei godkjenning tyder
    decision: Svar som står i brevet
    rules: Kontrollar av svara
    quick: Skjemaet på éi side
    work: Arbeid etter godkjenning
    documentation: Sluttdokumentasjon
    duties: Oppgåver
    reported_done: Arbeid som blir meldt ferdig
  help:
    approval: Styrer kvittering, fristar og brev. Den første som passar, gjeld. Passar ingen, er det eit løyve til å byggje som arbeidet må vente på.
    decision: Utan eige val viser vedtaket, svaret eller fråsegna tal, alternativ og tabellar.
    rules: Stoppar innsendinga når svara ikkje stemmer med kvarandre.
    quick: Ein kortversjon for den vanlegaste bruken. Han verkar òg utan dekning.
    work: Kva føretaket kan bestille, og fristen for dokumentasjon.
    documentation: Det føretaket leverer når arbeidet er ferdig.
    duties: Krav som gjeld vidare etter at saka er avslutta.
    reported_done: Ei melding med desse svara blir avslutta når ho blir godteken.
  entry:
    decision: Valde svar
    work: Bestillingar, frist og hastearbeid
    documentation: Eige krav
    duties: Eiga oppgåve
  rule:
    waited: Datoen er minst eit tal dagar tilbake
    recent: Datoen er høgst eit tal dagar tilbake
    at_most: Talet er ikkje over ei grense
    order: Tal eller datoar kjem i stigande rekkjefølgje
    within: Den andre datoen er høgst eit tal dagar etter den første
    past: Datoar er ikkje fram i tid
    sum: Tal gir ein oppgitt sum
    any_of: Minst eitt av spørsmåla har svar
    equal: Svara er like
  term:
    limit: Grense
    warns: Skal det berre vere ei åtvaring, som føretaket kan stadfeste?
    means: Godkjenninga er
    waits: Må søkjaren vente på svaret?
    note: Eiga setning i kvitteringa, på saka og i brevet
    passed: Gjeld berre når desse datoane var passerte ved innsendinga
    states: Svar som brevet listar opp
    unless: Unntak
    orders_unless: Unntak frå det som kan bestillast
    fields: Svar som blir kontrollerte
    total: Spørsmålet med summen
    days: Tal på dagar
    says: Feilmelding til føretaket
    said_at: Vis feilmeldinga ved
    when: Når gjeld det?
    title: Overskrift
    ask: Spørsmål på sida
    preset: Førehandsutfylte svar
    today: Dagens dato
    scan: Strekkodar
    scan_into: Les «{name}» frå eit bilete som blir lagt i
    scan_title: Namn på biletet til «{name}»
    orders: Føretaket kan bestille
    documentation_weeks: Veker frå ferdig arbeid til dokumentasjonen må vere levert
    orders_first: Må bestillast før arbeidet startar
    urgent: Etter hastearbeid
    after_urgent_work: Skal denne sakstypen sendast inn etter hastearbeid?
    urgent_why: Spørsmålet som får skildringa av hendinga
    urgent_answer: Førehandsutfylt svar på «{name}»
    label: Namn
    help: Hjelpetekst
    kind: Type vedlegg
    required: Må det leverast?
    on_site: Blir det fotografert før grøfta blir fylt att?
    follows: Fristen blir rekna frå
    approval: Godkjenninga
    completion: Ferdig arbeid
    counted_from: Eller frå denne datoen, dersom han er seinare
    due_months: Månader til første frist
    due_weeks: Veker i tillegg
    is_the_work: Er oppgåva utført når arbeidet blir meldt ferdig?
    every_months: Månader mellom kvar gjentaking
    number: Tal som føretaket skal oppgi
    date: Datoen arbeidet vart gjort
    answered: Må òg ha svar
    delivered_by: Vedlegget som leverer «{name}»
