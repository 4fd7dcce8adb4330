access:
  title: Answer to access request
  anonymous: To the requester
  reference: Our reference
  received: 'We received your request on {day}. It concerns:'
  law:
    public: We have handled the request under the Freedom of Information Act (offl.), which also refers to the Public Administration Act (fvl.).
    party: We have handled the request as one from a party under §[access_request] of the Public Administration Act (fvl.), and under the Freedom of Information Act (offl.).
  outcome:
    full: You are given access to the documents.
    partial: You are given partial access.
    refused: Your request is refused.
    none: No documents are enclosed with this answer.
  heading:
    released: Documents released
    redacted: Documents released with redactions
    withheld: Documents withheld
  basis: 'Legal basis: {citation}. {ground}.'
  note: Remark
  rights: You may appeal
  appeal:
    public: If you have not received everything you asked for, you may appeal within three weeks of receiving this letter (Freedom of Information Act section 32, Public Administration Act §[appeal_period]).
    party: If you have not received everything you asked for, you may appeal within three weeks of receiving this letter (Public Administration Act §[access_appeal], Freedom of Information Act section 32).
  appeal_how: Send the appeal to us and quote {reference}. If we do not change our decision, we will forward the appeal to the County Governor.
  reasons: Within three weeks of receiving a refusal, you may demand further reasons. We will give them in writing within ten working days of your demand (Freedom of Information Act section 31).
  redacted_mark: (redacted)
  shielding_reason: Exempted in access request {reference}.
