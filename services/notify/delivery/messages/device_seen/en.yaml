email:
  subject: New login to Entreprenørportalen
  body: |
    Hello,

    Your user was logged in to on {at} from a device we have not seen before: {device}.

    If it was you, there is nothing to do. Was it not you? Change your password at once, and sign out everywhere under Security on My page.
