opinions:
  title: Interne uttalelser
  internal: Søkeren ser verken spørsmål eller svar.
  deadline_runs: Saksbehandlingstiden løper mens du venter.
  ask: Be en annen enhet om uttalelse
  unit: Hvem spør du?
  question: Hva vil du vite?
  due_on: Svarfrist
  due_help: Enheten får en påminnelse dagen etter hvis den ikke har svart.
  send_request: Be om uttalelse
  no_units: Det er ingen enheter å spørre ennå. En administrator legger dem til.
  due: Frist til og med {day}
  answer: Uttalelse fra {unit}
  send_answer: Send uttalelsen
  not_saved: Teksten din ble ikke lagret
  withdraw: Trekk forespørselen
  answered_by: Svar fra {name}
  withdrawn_by: Trukket av {name}
  from_to: '{name} spør {unit}'
  to_answer: Venter på svar fra deg
  none_to_answer: Ingen venter på uttalelse fra enhetene du er med i.
  asked: Du venter på
  none_asked: Du venter ikke på noen uttalelser.
  state:
    open: Venter på svar
    overdue: Over fristen
    answered: Besvart
    withdrawn: Trukket
    lapsed: Saken er avsluttet
units:
  title: Enheter
  lead: Hvem saksbehandlerne kan be om en intern uttalelse.
  none: Ingen enheter ennå.
  new: Ny enhet
  name: Navn
  name_help: For eksempel Drift eller Plan og utbygging.
  members: Hvem svarer for enheten?
  members_help: Alle får e-post, og én av dem svarer. Listen viser ansatte som kan lese saker, utenom revisorer.
  email: Felles e-postadresse
  email_help: Får også spørsmålet og påminnelsen.
  no_members: Ingen kan svare
  save: Lagre enheten
  delete: Slett enheten
  delete_help: Uttalelsene den har gitt, blir stående på sakene.
field:
  unit_unknown: Vi finner ikke enheten.
  unit_empty: Enheten har ingen som kan svare.
  unit_name_taken: En annen enhet har dette navnet.
  member_unknown: En av dem du valgte, kan ikke svare på saker her.
refusal:
  UnitNotFound: Vi finner ikke enheten.
  UnitHasOpenRequests: Enheten kan ikke slettes mens noen venter på uttalelse fra den.
  OpinionNotFound: Vi finner ikke forespørselen.
  OpinionNotOpen: Forespørselen er besvart eller trukket, eller saken er avsluttet.
  NotInUnit: Bare de som er med i enheten, kan svare.
trail:
  kind:
    unit: Enhet
  did:
    unit_saved: Enhet lagret
    unit_deleted: Enhet slettet
    opinion_requested: Bedt om intern uttalelse
    opinion_overdue: Minnet om intern uttalelse
    opinion_request_withdrawn: Forespørsel om intern uttalelse trukket
    opinion_answered: Intern uttalelse gitt
audit:
  fact:
    unit_name: Enhet
    due_on: Svarfrist
    asked_by: Spurt av
    answered_by: Besvart av
