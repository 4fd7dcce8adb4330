opinions:
  title: Interne uttalar
  internal: Søkjaren ser korkje spørsmål eller svar.
  deadline_runs: Saksbehandlingstida går medan du ventar.
  ask: Be ei anna eining om uttale
  unit: Kven spør du?
  question: Kva vil du vite?
  due_on: Svarfrist
  due_help: Eininga får ei påminning dagen etter om ho ikkje har svart.
  send_request: Be om uttale
  no_units: Det er ingen einingar å spørje enno. Ein administrator legg dei til.
  due: Frist til og med {day}
  answer: Uttale frå {unit}
  send_answer: Send uttalen
  not_saved: Teksten din vart ikkje lagra
  withdraw: Trekk førespurnaden
  answered_by: Svar frå {name}
  withdrawn_by: Trekt av {name}
  from_to: '{name} spør {unit}'
  to_answer: Ventar på svar frå deg
  none_to_answer: Ingen ventar på uttale frå einingane du er med i.
  asked: Du ventar på
  none_asked: Du ventar ikkje på nokon uttalar.
  state:
    open: Ventar på svar
    overdue: Over fristen
    answered: Svart på
    withdrawn: Trekt
    lapsed: Saka er avslutta
units:
  title: Einingar
  lead: Kven saksbehandlarane kan be om ein intern uttale.
  none: Ingen einingar enno.
  new: Ny eining
  name: Namn
  name_help: Til dømes Drift eller Plan og utbygging.
  members: Kven svarar for eininga?
  members_help: Alle får e-post, og éin av dei svarar. Lista viser tilsette som kan lese saker, utanom revisorar.
  email: Felles e-postadresse
  email_help: Får òg spørsmålet og påminninga.
  no_members: Ingen kan svare
  save: Lagre eininga
  delete: Slett eininga
  delete_help: Uttalane ho har gitt, blir ståande på sakene.
field:
  unit_unknown: Vi finn ikkje eininga.
  unit_empty: Eininga har ingen som kan svare.
  unit_name_taken: Ei anna eining har dette namnet.
  member_unknown: Ein av dei du valde, kan ikkje svare på saker her.
refusal:
  UnitNotFound: Vi finn ikkje eininga.
  UnitHasOpenRequests: Eininga kan ikkje slettast medan nokon ventar på uttale frå henne.
  OpinionNotFound: Vi finn ikkje førespurnaden.
  OpinionNotOpen: Førespurnaden er svart på eller trekt, eller saka er avslutta.
  NotInUnit: Berre dei som er med i eininga, kan svare.
trail:
  kind:
    unit: Eining
  did:
    unit_saved: Eining lagra
    unit_deleted: Eining sletta
    opinion_requested: Bede om intern uttale
    opinion_overdue: Minna om intern uttale
    opinion_request_withdrawn: Førespurnad om intern uttale trekt
    opinion_answered: Intern uttale gjeven
audit:
  fact:
    unit_name: Eining
    due_on: Svarfrist
    asked_by: Spurd av
    answered_by: Svart på av
