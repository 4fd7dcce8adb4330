email:
  subject: New login to Entreprenørportalen
  body: |
    Hello,

    Someone logged in to your account on {at} from a new device: {device}.

    If this was you, you do not need to do anything. If not, change your password immediately and log out everywhere under Security on My account.
