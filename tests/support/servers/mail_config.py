"""Configuration files for a private Postfix and Dovecot; `mail.py` fills in the placeholders."""

MAIN_CF = r"""
compatibility_level = 3.6
queue_directory = {folder}/queue
data_directory = {folder}/data
maillog_file = {folder}/postfix.log
maillog_file_prefixes = {folder}
myhostname = mx.vann.example
inet_interfaces = 127.0.0.1
inet_protocols = ipv4
mydestination =
mynetworks =
alias_maps =
smtpd_peername_lookup = no
smtpd_error_sleep_time = 0
in_flow_delay = 0
recipient_delimiter = +

# There is no SMTP client service, so no mail can leave.
default_transport = error:5.4.4 This server does not relay
relay_transport = $default_transport
smtpd_relay_restrictions = reject_unauth_destination

virtual_mailbox_base = {folder}/mail
virtual_mailbox_domains = regexp:{{ {{/\.example$$/ OK}} }}
virtual_mailbox_maps = inline:{{ {address}=portal/ }}, regexp:{folder}/mailboxes
virtual_alias_domains =
virtual_alias_maps = regexp:{{ {{/^gone.*@/ unknown@muffe.example}} }}
virtual_uid_maps = static:{uid}
virtual_gid_maps = static:{gid}

smtpd_tls_chain_files = {folder}/server.pem
smtpd_tls_auth_only = yes
smtpd_sasl_type = dovecot
smtpd_sasl_path = {folder}/queue/private/auth
smtpd_sender_login_maps = inline:{{ {address}={address} }}
submission_senders = reject_sender_login_mismatch
submission_recipients = permit_sasl_authenticated, reject
"""

MAILBOXES = r"""
if !/^unknown/
if !/@vann\.example$/
/@/ others/
endif
endif
if !/^portalen[+@]/
/@vann\.example$/ others/
endif
"""

MASTER_CF = """
127.0.0.1:{mx} inet n - n - - smtpd
127.0.0.1:{submission} inet n - n - - smtpd -o smtpd_tls_security_level=encrypt
  -o smtpd_sasl_auth_enable=yes -o smtpd_sender_restrictions=$submission_senders
  -o smtpd_recipient_restrictions=$submission_recipients
127.0.0.1:{submissions} inet n - n - - smtpd -o smtpd_tls_wrappermode=yes
  -o smtpd_sasl_auth_enable=yes -o smtpd_sender_restrictions=$submission_senders
  -o smtpd_recipient_restrictions=$submission_recipients
cleanup unix n - n - 0 cleanup
qmgr unix n - n 300 1 qmgr
tlsmgr unix - - n 1000? 1 tlsmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
trace unix - - n - 0 bounce
proxymap unix - - n - - proxymap
error unix - - n - - error
retry unix - - n - - error
virtual unix - n n - - virtual
anvil unix - - n - 1 anvil
postlog unix-dgram n - n - 1 postlogd
"""

DOVECOT_CONF = """
base_dir = {folder}/run
state_dir = {folder}/state
log_path = {folder}/dovecot.log
listen = 127.0.0.1
protocols = imap
ssl = required
ssl_cert = <{folder}/server.pem
ssl_key = <{folder}/server.pem
auth_mechanisms = plain login xoauth2
auth_failure_delay = 0
mail_location = maildir:{folder}/mail/portal
passdb {{
  driver = oauth2
  mechanisms = xoauth2
  args = {folder}/oauth2.conf
}}
passdb {{
  driver = passwd-file
  mechanisms = plain login
  args = {folder}/passwords
}}
userdb {{
  driver = static
  args = uid={uid} gid={gid} home={folder}/mail allow_all_users=yes
}}
service imap-login {{
  chroot =
  inet_listener imap {{
    port = {imap}
  }}
  inet_listener imaps {{
    port = {imaps}
  }}
}}
service auth {{
  unix_listener {folder}/queue/private/auth {{
    user = postfix
  }}
}}
service anvil {{
  chroot =
  # Without this socket, failed logins from one address are not slowed down.
  unix_listener anvil-auth-penalty {{
    mode = 0
  }}
}}
"""

OAUTH2_CONF = """
introspection_mode = post
introspection_url = https://localhost:{tokens}/introspect
tls_ca_cert_file = {folder}/ca.pem
username_attribute = username
active_attribute = active
active_value = true
"""
