smtp:
  title: Outgoing mail (SMTP)
  not_an_address: MAIL_FROM is not a usable address. Write it as name@domain, in ASCII.
  not_reached: '{server} does not answer. Check SMTP_HOST, SMTP_PORT, SMTP_TLS and the firewall.'
  no_encryption: The connection to {server} could not be encrypted. Check SMTP_PORT and SMTP_TLS. Port 587 uses STARTTLS, and port 465 implicit TLS.
  no_login_method: '{server} does not offer the login method that the settings select. Check {setting}. OAuth is used when SMTP_PASSWORD is empty, and no login when SMTP_USER is empty.'
  refused_smtp_host: '{server} refuses the connection ({reply}). Correct SMTP_HOST, or have the server allow this machine.'
  refused_smtp_password: The login was refused ({reply}). Correct SMTP_USER and SMTP_PASSWORD. For Microsoft 365, use MAIL_OAUTH.
  refused_mail_oauth: The login was refused ({reply}). Set MAIL_OAUTH and leave SMTP_PASSWORD empty. The application needs SMTP.SendAsApp and access to the mailbox SMTP_USER, which must allow SMTP AUTH.
  refused_smtp_user: The server takes no mail from this account ({reply}). Set SMTP_USER to an account that may send and has quota left.
  refused_mail_from: The account may not send as MAIL_FROM ({reply}). Correct MAIL_FROM, or give SMTP_USER that right.
  refused_for_now: '{server} reports a temporary error ({reply}). Try again, and check the server in SMTP_HOST if it persists.'
  no_mailbox: The server takes no mail to MAIL_FROM ({reply}), so bounces are lost. Create that mailbox.
  send_as_unknown: MAIL_FROM differs from SMTP_USER. Exchange Online then requires the Send As right, which cannot be checked without sending. Make the two equal, or confirm the right.
imap:
  title: Incoming mail (IMAP)
  not_set: No mailbox is read, so bounces and replies go unnoticed. Set INBOX.
  not_reached: '{server} does not answer. Check host and port in INBOX, and the firewall.'
  no_encryption: The connection to {server} could not be encrypted. In INBOX, use port 993, or port 143 with "encrypted" false for STARTTLS.
  login_refused: The login was refused. Correct user and password in INBOX. For Microsoft 365, remove the password and set MAIL_OAUTH.
  mailbox_not_opened: The inbox could not be opened. Check that the user in INBOX has a mailbox, with IMAP enabled.
  refused_mail_oauth: The token does not open the mailbox. The application in MAIL_OAUTH needs IMAP.AccessAsApp and full access to the mailbox of the user in INBOX.
  set_aside: 'Flagged mails in INBOX that could not be processed: {number}. See MailSetAside in the runbook.'
common:
  mail_certificate_not_trusted: The certificate of {server} is not trusted. If a private authority issued it, put that authority's certificate in MAIL_CA.
  mail_certificate_for_another_name: The certificate of {server} is for another name. Set {setting} to a name that the certificate lists.
  mail_certificate_expired: The certificate of {server} ({setting}) has expired. Renew it, or correct this machine's clock.
  mail_certificate_unreadable: MAIL_CA is not a certificate. Write the PEM text on one line, with \n for its line breaks.
  mail_secret_expired: The client secret has expired. Create a new one, and put its value in MAIL_OAUTH.
  mail_token_refused: No token was issued ({reply}). Check token_url, client_id and client_secret in MAIL_OAUTH. Use the secret's value and not its id.
  mail_token_not_reached: '{server} gives no usable answer. Check token_url in MAIL_OAUTH, and the firewall.'
