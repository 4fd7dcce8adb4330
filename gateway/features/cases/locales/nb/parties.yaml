parties:
  in_others: I andres saker
  all_others: Alle saker der dere medvirker
  title: Foretak på saken
  role:
    SOK: Søker (SØK)
    PRO: Prosjekterende (PRO)
    UTF: Utførende (UTF)
  role_label: Rolle
  right_label: Hva kan de gjøre?
  right_of:
    read: Lese saken og dokumentene
    contribute: Lese, sende filer og beskjeder, svare på mangelbrev, bestille arbeid og melde start og ferdig
  waiting: Venter på svar
  contact: Kontaktperson
  no_contact: Ingen er valgt ennå
  reference: Deres referanse
  change_reference: Endre referansen
  save_reference: Lagre referansen
  take_contact: Bli kontaktperson
  invite: Inviter et foretak
  invite_help: Foretaket må være godkjent her. Det ser saken når det har sagt ja.
  send_invitation: Send invitasjon
  remove: Ta av saken
  leave: Gå ut av saken
  see_invitations: Invitasjoner og tidligere saker
  invitations: Invitasjoner
  no_invitations: Ingen invitasjoner å svare på.
  asked_by: '{firm} ved {person} inviterte dere {day}.'
  accept: Bli med på saken
  decline: Si nei
  former_cases: Saker dere har hatt
  former_lead: Disse sakene er flyttet til et annet foretak. Dere ser dem slik de var, og filene dere sendte inn selv.
  until: Deres til {day}
  former_title: Saken er flyttet til et annet foretak
  former_words: Slik så saken ut for dere {day}. Filene dere sendte inn, kan fortsatt lastes ned.
  continues: Overtar etter sak {number}
  transfer: Bytt foretak
  transfer_lead: Begge foretakene får beskjed. Det gamle mister tilgangen til nye dokumenter med det samme.
  payer_new: Det nye foretaket
  orders_payer: Hvem betaler for de åpne bestillingene?
  ended: Saken er avsluttet og kan ikke overføres til et foretak.
  new_firm: Organisasjonsnummeret til det nye foretaket
  reason: Begrunnelse
  reason_help: Står i saken, og i e-posten til begge foretakene.
  confirmed:
    former: Det gamle foretaket har bekreftet
    new: Det nye foretaket har bekreftet
  confirmed_by: Hvem bekreftet?
  confirmed_how: Hvordan?
  how:
    email: E-post
    letter: Brev
    phone: Telefon
    meeting: Møte
    portal: I portalen
  transfer_now: Bytt foretak
cases:
  view:
    medvirker: Medvirker
  none:
    medvirker: Dere er ikke med på andres saker nå.
timeline:
  invite_party: Et foretak er invitert
  accept_invitation: Et foretak er med på saken
  decline_invitation: Et foretak sa nei til å være med
  end_party: Et foretak er ikke lenger med
  take_contact: Ny kontaktperson
  transfer: Saken er flyttet til et annet foretak
  ask_for_new_application: Et annet foretak skal søke på nytt
  rename_contact: Kontaktpersonen har fått nytt navn
  rename_caseworker: Saksbehandleren har fått nytt navn
  unassign: Saken venter på ny saksbehandler
  pass_on: Ny saksbehandler
  lose_contact: Saken har ikke lenger kontaktperson
setup:
  title: Oppsett
  lead: Valg som gjelder hele vannverket.
  opens: Portalen åpner for innsending
  open: Åpen
  opens_help: Før dette kan foretakene lage utkast, men ikke sende inn. Tidspunktet kan flyttes til det er passert.
  transfer: Når en sak skal til et annet foretak
  policy:
    confirmed: Saken flyttes når begge foretakene har bekreftet
    new_application: Det nye foretaket må søke på nytt
  digging_permit: Her søker man om gravetillatelse
  digging_permit_help: Adressen til kommunens skjema, for eksempel https://kommunen.example/graving. Foretak som har gjort hastearbeid, får lenken.
  not_given: Ikke oppgitt
  change: Endre
  save: Lagre
reason:
  utility_not_open: Portalen er ikke åpnet ennå.
refusal:
  FirmCannotTakePart: Dette foretaket kan ikke være med på saken.
  CaseInvitationNotFound: Invitasjonen finnes ikke, eller er besvart.
  NotYourPart: Dette kan bare foretaket som har saken, gjøre.
  ConfirmationMissing: Begge foretakene må ha bekreftet.
  UtilityNotOpen: Portalen er ikke åpnet for innsending ennå.
refusal_detail:
  FirmCannotTakePart: Det må være godkjent her, ha et fagområde sakstypen er for, og ikke allerede være på saken.
  UtilityNotOpen: Portalen åpner {opens_at}. Utkastet er lagret.
