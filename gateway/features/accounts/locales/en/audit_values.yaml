audit:
  value:
    change:
      ansattporten_linked: Linked to Ansattporten
      ansattporten_unlinked: Link to Ansattporten removed
      passkey_added: Passkey added
      passkey_removed: Passkey removed
      recovery_codes_made: New recovery codes
      totp_added: Authenticator app added
      totp_removed: Authenticator app removed
    how:
      changed: Changed
      reset: Reset
    kind:
      connection: Connection
      flushing: Flushing
      inspection: Inspection
      meter: Water meter
      shut_off: Shut-off
      tapping: Tapping
      turn_on: Turn-on
    language:
      en: English
      nb: Bokmål
      nn: Nynorsk
    purpose:
      address: New address
      confirmation: Confirmation
      enrolment: Mobile enrolment
      firm_registration: Firm registration
      invitation: Invitation
      invoice: Invoice
      login: Login
      mobile: New mobile number
      password_reset: Password reset
      registration: Registration
      step_up: Step-up
    reason:
      checksum: Wrong checksum
      encrypted: Encrypted file
      has_programs: Contains programs
      infected: Virus
      nested: Nested archive
      size: Wrong size
      too_complex: File too complex
      too_large_image: Image too large
      type_mismatch: Content does not match the file name
      type_not_allowed: File type not allowed
      unreadable: Unreadable
    severity:
      major: Major
      minor: Minor
    side:
      firm: The firm
      utility: The utility
    state:
      approved: Approved
      refused: Refused
      verified: Verified
    status:
      merged: Merged
      registering: Registering
      sent: Sent
      told: Notified
      waiting: Waiting
    step:
      admitted: Admitted
      timely: In time
      announced: Notice given
      dropped: Notice withdrawn
      reversed: Reversed
      overturned: Overturned
      cancelled: Registered by mistake
      rejected: Rejected
      sent_on: Sent to the appeal body
      upheld: Upheld
      withdrawn: Withdrawn
    to:
      firm: The firm
      utility: The utility
    waiting_on:
      firm: The firm
      nobody: Nobody
      utility: The utility
    what:
      accepted: Accepted
      application: Application
      documentation: Documentation
      ended: Ended
      followed_up: Followed up
      joined: Joined
      left: Left
      lifted: Restriction lifted
      locked: Locked
      rejected: Rejected
      removed: Removed
      roles: Roles changed
      shielded: Restricted
      unlocked: Unlocked
      uploaded: Uploaded
    when:
      before: Before the deadline
      overdue: After the deadline
    why:
      credentials_changed: Credentials changed
      ended: Ended
      ended_elsewhere: Ended from another device
      expired: Expired
      factor: Wrong second factor
      gone: The account no longer exists
      key_revoked: API key revoked
      lifted: Lifted
      locked: Locked
      logged_out: Logged out
      merged: Merged
      no_role: No role
      password: Wrong password
      renamed: Renamed
