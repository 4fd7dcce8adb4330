parties:
  in_others: I sakene til andre
  all_others: Alle saker der de medverkar
  title: Føretak på saka
  role:
    SOK: Søkjar (SØK)
    PRO: Prosjekterande (PRO)
    UTF: Utførande (UTF)
  role_label: Rolle
  right_label: Kva kan dei gjere?
  right_of:
    read: Lese saka og dokumenta
    contribute: Lese, sende filer og beskjedar, svare på mangelbrev, bestille arbeid og melde start og ferdig
  waiting: Ventar på svar
  contact: Kontaktperson
  no_contact: Ingen er vald enno
  reference: Dykkar referanse
  change_reference: Endre referansen
  save_reference: Lagre referansen
  take_contact: Bli kontaktperson
  invite: Inviter eit føretak
  invite_help: Føretaket må vere godkjent her. Det ser saka når det har sagt ja.
  send_invitation: Send invitasjon
  remove: Ta av saka
  leave: Gå ut av saka
  see_invitations: Invitasjonar og tidlegare saker
  invitations: Invitasjonar
  no_invitations: Ingen invitasjonar å svare på.
  asked_by: '{firm} ved {person} inviterte dykk {day}.'
  accept: Bli med på saka
  decline: Sei nei
  former_cases: Saker de har hatt
  former_lead: Desse sakene er flytta til eit anna føretak. De ser dei slik dei var, og filene de sende inn sjølve.
  until: Dykkar til {day}
  former_title: Saka er flytta til eit anna føretak
  former_words: Slik såg saka ut for dykk {day}. Filene de sende inn, kan framleis lastast ned.
  continues: Tek over etter sak {number}
  transfer: Byt føretak
  transfer_lead: Begge føretaka får beskjed. Det gamle mistar tilgangen til nye dokument med det same.
  payer_new: Det nye føretaket
  orders_payer: Kven betaler for dei opne bestillingane?
  ended: Saka er avslutta og kan ikkje overførast til eit føretak.
  new_firm: Organisasjonsnummeret til det nye føretaket
  reason: Grunngiving
  reason_help: Står i saka, og i e-posten til begge føretaka.
  confirmed:
    former: Det gamle føretaket har stadfesta
    new: Det nye føretaket har stadfesta
  confirmed_by: Kven stadfesta?
  confirmed_how: Korleis?
  how:
    email: E-post
    letter: Brev
    phone: Telefon
    meeting: Møte
    portal: I portalen
  transfer_now: Byt føretak
cases:
  view:
    medvirker: Medverkar
  none:
    medvirker: De er ikkje med på saker hos andre no.
timeline:
  invite_party: Eit føretak er invitert
  accept_invitation: Eit føretak er med på saka
  decline_invitation: Eit føretak sa nei til å vere med
  end_party: Eit føretak er ikkje lenger med
  take_contact: Ny kontaktperson
  transfer: Saka er flytta til eit anna føretak
  ask_for_new_application: Eit anna føretak skal søkje på nytt
  rename_contact: Kontaktpersonen har fått nytt namn
  rename_caseworker: Saksbehandlaren har fått nytt namn
  unassign: Saka ventar på ny saksbehandlar
  pass_on: Ny sakshandsamar
  lose_contact: Saka har ikkje lenger kontaktperson
setup:
  title: Oppsett
  lead: Val som gjeld heile vassverket.
  opens: Portalen opnar for innsending
  open: Open
  opens_help: Før dette kan føretaka lage utkast, men ikkje sende inn. Tidspunktet kan flyttast til det er passert.
  transfer: Når ei sak skal til eit anna føretak
  policy:
    confirmed: Saka blir flytta når begge føretaka har stadfesta
    new_application: Det nye føretaket må søkje på nytt
  digging_permit: Her søkjer ein om graveløyve
  digging_permit_help: Adressa til skjemaet i kommunen, til dømes https://kommunen.example/graving. Føretak som har gjort hastearbeid, får lenkja.
  not_given: Ikkje oppgitt
  change: Endre
  save: Lagre
reason:
  utility_not_open: Portalen er ikkje opna enno.
refusal:
  FirmCannotTakePart: Dette føretaket kan ikkje vere med på saka.
  CaseInvitationNotFound: Invitasjonen finst ikkje, eller er svara på.
  NotYourPart: Dette kan berre føretaket som har saka, gjere.
  ConfirmationMissing: Begge føretaka må ha stadfesta.
  UtilityNotOpen: Portalen er ikkje opna for innsending enno.
refusal_detail:
  FirmCannotTakePart: Det må vere godkjent her, ha eit fagområde sakstypen er for, og ikkje allereie vere på saka.
  UtilityNotOpen: Portalen opnar {opens_at}. Utkastet er lagra.
