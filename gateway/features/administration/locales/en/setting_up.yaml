ready:
  title: Ready to open?
  lead: What you need before firms can start. The checks run each time you open this page.
  count: "{done} of {all} complete."
  see_to: Fix this
  state:
    ready: Complete
    missing: Missing
    unknown: No response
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
  point:
    sms: SMS messages are delivered
    email: Emails are delivered
    encryption: Web addresses use encryption
    clock: The clock is correct
    files: Files can be stored
    backup: A backup has been made
    office: Text documents and spreadsheets can be previewed
    administrators: Two administrators
    caseworkers: At least one caseworker
    approvers: At least one approver
    registrars: At least one firm registrar
    zones: Zones
    contacts: Contact points
    on_call: Someone is on call
    opening: Opening date
  help:
    sms: No SMS has been delivered recently, or the last one failed. See the provider's response under Operations.
    email: No email has been sent recently, or the last one was rejected. See the mail server's response under Operations.
    encryption: Both portals need addresses that start with https. Contact the portal's system administrator.
    clock: The server clock is wrong or has not been checked, so authenticator app codes may not work. Contact the portal's system administrator.
    files: File storage is not responding. Contact the portal's system administrator.
    backup: No backup has been made since yesterday. Contact the portal's system administrator.
    office: LibreOffice is not installed on the server, or cannot be isolated from the rest of it. These files must be downloaded to be read. Contact the portal's system administrator.
    administrators: Invite one more. If you lose your phone, another administrator must restore your access.
    caseworkers: Invite at least one caseworker.
    approvers: Invite at least one approver. No one can approve their own proposal.
    registrars: Invite someone to approve the firms that register.
    zones: Create at least one zone so that cases reach a caseworker.
    contacts: Add contact points for the duty centre, portal help and firm registration.
    on_call: No one is on call. Set up the on-call roster so that someone is called in an emergency.
    opening: Choose when firms can start submitting cases.
utility:
  title: The utility
  lead: The name and colours appear on every page. The name also appears in letters and emails.
  name: Name
  short_name: Short name
  short_name_help: Used where space is limited, for example in SMS messages.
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
  coordinate_system: Coordinate system for surveys
  coordinate_system_help: Files in another coordinate system are flagged.
  centre: Default map centre
  centre_help: Latitude and longitude, for example 60.39, 5.32.
  professions: Trades you work with
  professions_help: Firms choose from these, and news articles and seminars can be targeted at them. A firm that already has another trade keeps it.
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
