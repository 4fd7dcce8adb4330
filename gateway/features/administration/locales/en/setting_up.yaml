ready:
  title: Ready to open?
  see_to: Fix this
  doctor:
    title: Servers and providers
    has_failed: The last check of servers and providers found errors.
    last_run: Last checked
    never: No results are stored.
    how: The portal's system administrator runs the checks with
    state:
      ok: Passed
      warning: Warning
      failed: Failed
      skipped: Not applicable
  zones_apart: For questions about a case, letters give its zone's phone and e-mail, if it has any. Change them under Zones.
  contacts_apart: The contact page has its own numbers and addresses. Change them under Contact points.
  point:
    sms: SMS
    email: Email
    encryption: Encrypted addresses
    clock: A correct clock
    files: File storage
    backup: Backup
    office: Previews of documents and spreadsheets
    administrators: Two administrators
    caseworkers: At least one caseworker
    approvers: At least one approver
    registrars: At least one firm registrar
    zones: Zones
    contacts: Contact points
    letterhead: Address in letters
    on_call: On-call roster
    opening: Opening date
  help:
    sms: No SMS has been delivered recently, or the last one failed. See the provider's response under Operations.
    email: No email has been sent recently, or the last one was rejected. See the mail server's response under Operations.
    encryption: Both portals need addresses that start with https. The production set-up provides them.
    clock: The server's clock is wrong, so codes from authenticator apps fail.
    files: The file store does not respond.
    backup: No backup has been taken since yesterday.
    office: The server needs LibreOffice, and Linux 5.13 or newer with Landlock. Until then, such files must be downloaded.
    administrators: Invite one more, who can take over when you are away. This is done when the invitation is accepted.
    caseworkers: Invite at least one caseworker.
    approvers: Give at least one person the approver role. One person can have several roles.
    registrars: Invite someone to approve the firms that register.
    zones: Create at least one zone so that cases reach a caseworker.
    contacts: Enter the emergency number, and where firms get help with the portal and with registering.
    letterhead: Enter the postal address, phone and e-mail that every letter carries.
    on_call: Set up the on-call roster so that someone is called in an emergency. Also add a backup or a fallback phone, which is called if that person does not answer.
    opening: Open now, or choose a date. Without a date, firms can submit as soon as you approve them.
  next: "Next step: {step}"
  review:
    title: Review before you open
    name:
      types: Case types
      rules: Local rules
      prices: Prices
      look: Logo and colour
      recovery: Recovery codes
    help:
      types: Switch off those that you do not accept. Read the questions, since some figures and requirements come from other municipalities.
      rules: Decisions cite the subscription terms. Change the legal bases and standard texts to your own.
      prices: A case without a price is free, and a price cannot be backdated.
      look: They are used on the pages and in the letters.
      recovery: Print yours, and ask your colleague to do the same. They let you in if the phone is lost.
  required: Required
  optional: Optional
  done: Done ({number})
  unknown: Could not be checked just now.
  on_server: "On the server:"
  continue: Continue setting up
  open_anyway: Open the portal anyway
  still_missing: Something that is required is still missing. See the list above before you open.
  open_now: Open the portal now
  save: Save and continue
  more_options: More options
  municipalities: Municipality number
  municipalities_help: Four digits. Separate several municipalities with commas.
  system_help: Zone 32 up to and including Trøndelag, 33 in Nordland and Troms, 35 in Finnmark.
  contact_lead: How do people reach you? This is in every letter, and where firms get help with the portal and with registering.
  office:
    title: The office
    lead: If there are two of you, you and your colleague both get all the roles you need.
    email: Your colleague's email address
    away: When one of you is away
    alone: One person may decide alone
    alone_help: Each such decision is logged. You can change this per case type later.
    larger: There are more of us, and we will assign the roles ourselves
utility:
  title: The utility
  lead: The name and colours appear on every page. The name also appears in letters and emails.
  name: Name
  short_name: Short name
  short_name_help: Used where space is limited.
  logo: Logo
  logo_help: PNG, JPEG or WebP, up to 100 kB. Save without a file to restore the default logo.
  save_logo: Save logo
  logo_text: Text next to the logo
  logo_text_help: Leave blank to show the name.
  colours: Colours
  theme:
    fjord: Fjord (blue)
    furu: Pine (green)
    lyng: Heather (purple)
    hav: Sea (teal)
    tegl: Brick (red)
    skifer: Slate (grey)
  language: Default language
  language_help: The portal is available in all three languages. This one is used when we do not know the reader's preference.
  private_forms: Forms for private individuals
  private_forms_help: The web address of your forms for residents. Private individuals who visit the portal are directed there.
  coordinate_system: Coordinate system
  coordinate_system_help: Applies to surveys, zones and forms. Stored geometry keeps its place.
  centre: Default map centre
  centre_help: Latitude and longitude in decimal degrees, separated by a comma. You can copy them from an online map.
  professions: Trades you work with
  professions_help: Firms choose from these, and announcements can be targeted at them. A firm that already has another trade keeps it.
  contractors: Firms log in at
  operators: You log in at
  save: Save
refusal:
  NotAPicture: The file is not an image we can display.
  NoSuchLogo: The logo no longer exists.
trail:
  did:
    logo_set: Changed the logo
    utility_described: Changed the utility's name, colours or settings
    decided_alone: Decided alone
alone:
  title: Deciding alone
  lead: Normally one person proposes a decision and another makes it. Here you can let an approver do both. The choice and each such decision are logged.
  choose: Case types that one person may decide
field:
  own_address: This is your own address. Enter your colleague's.
