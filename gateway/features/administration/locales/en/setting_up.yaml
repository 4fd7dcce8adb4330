ready:
  title: Ready to open?
  lead: This is what you need before firms can begin. It is checked anew each time the page is opened.
  count: "{done} of {all} are in place."
  see_to: See to it
  state:
    ready: In place
    missing: Missing
    unknown: No answer now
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
    sms: Text messages arrive
    email: E-mail arrives
    encryption: The addresses are encrypted
    clock: The clock is right
    files: Files can be stored
    backup: A backup was taken
    office: Text documents and spreadsheets can be seen
    administrators: Two administrators
    caseworkers: Somebody who handles cases
    approvers: Somebody who approves
    registrars: Somebody who approves firms
    zones: Zones
    contacts: Contact points
    on_call: Somebody is on call
    opening: Opening date
  help:
    sms: No message was delivered lately, or the last one did not arrive. Under Operations you see what the provider said.
    email: No e-mail was sent lately, or the last one was not accepted. Under Operations you see what the mail server said.
    encryption: Both portals need addresses that begin with https. Whoever runs the portal sees to it.
    clock: The machine's clock is wrong, or could not be checked. Codes of authenticator apps do not work then. Whoever runs the portal sees to it.
    files: The file store does not answer. Whoever runs the portal sees to it.
    backup: No backup was taken since yesterday. Whoever runs the portal sees to it.
    office: LibreOffice is missing where the portal runs, or cannot be kept apart from the rest of the machine. Such files have to be downloaded to be read. Whoever runs the portal sees to it.
    administrators: Invite one more. If you lose your phone, another administrator has to let you in.
    caseworkers: Invite at least one caseworker.
    approvers: Invite at least one approver. Nobody approves their own proposal.
    registrars: Invite somebody who approves the firms that want to join.
    zones: Make at least one zone, so that cases come to somebody.
    contacts: Fill in the duty centre, help with the portal and registration of firms.
    on_call: Nobody is on call now. Set up the roster, so that somebody is rung when it is urgent.
    opening: Choose when firms can begin to send in.
utility:
  title: The utility
  lead: Name and colours are shown on all pages, and the name stands in letters and e-mail.
  name: Name
  short_name: Short name
  short_name_help: Where there is little room, for example in text messages.
  logo: Logo
  logo_help: PNG, JPEG or WebP, at most 100 kB. Choose no file to get back the portal's own.
  save_logo: Save the logo
  logo_text: Words beside the logo
  logo_text_help: When the field is empty, the name stands there.
  colours: Colours
  theme:
    fjord: Fjord (blue)
    furu: Pine (green)
    lyng: Heather (purple)
    hav: Sea (teal)
    tegl: Brick (red)
    skifer: Slate (grey)
  language: Own language
  language_help: The portal exists in all three languages. This one is used when we do not know what the reader wants.
  private_forms: Forms for private persons
  private_forms_help: Where residents find their forms. Private persons who come here get the address.
  coordinate_system: Surveys are delivered in
  coordinate_system_help: Files in another coordinate system get a remark.
  centre: Where maps open
  centre_help: Latitude and longitude, for example 60.39, 5.32.
  professions: Professions you work with
  professions_help: Firms choose among these, and news and seminars can be addressed to them. A firm that already has another one keeps it.
  contractors: Firms log in at
  operators: You log in at
  save: Save
refusal:
  NotAPicture: The file is no picture we can show.
  NoSuchLogo: The logo is not there any more.
trail:
  did:
    logo_set: Changed the logo
    utility_described: Changed the utility's name, colours or setup
