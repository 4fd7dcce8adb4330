"""A utility's own wording of letters, e-mails and SMS."""
