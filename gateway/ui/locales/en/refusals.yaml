# Why something was refused: `refusal` for the headline, `refusal_detail` for what to do about it.
refusal_kind:
  invalid: Something you sent cannot be used.
  unauthenticated: You must sign in.
  forbidden: You do not have access to this.
  not_found: We cannot find what you are looking for.
  conflict: This cannot be done now.
  too_many: Too many attempts. Wait a little and try again.
  too_large: What you sent is too large.
  unavailable: The portal is not answering right now. Try again shortly.
  late: We got no answer in time.
refusal:
  InvalidRequest: Some of the fields must be corrected.
  SignInRequired: You must sign in to do this.
  KeyReused: The same key has already been used for something else.
  AlreadyDone: This has already been done.
  Overtaken: Somebody else has changed this.
  Busy: We are very busy right now. Nothing was changed.
  InternalFault: Something went wrong on our side. Try again shortly.
  NoSuchParkedEvent: We cannot find the event to be handled again.
  WrongLogin: The e-mail address or the password is wrong.
  BlockedByFirm: Your firm has blocked your account.
  LoginExpired: Signing in took too long. Start again.
  SessionEnded: You are signed out. Sign in again.
  WrongCode: The code is wrong.
  CodeExpired: The code can no longer be used.
  LinkExpired: The link has been used or is too old.
  TooManyTries: Too many attempts. Wait a little before you try again.
  TooManySends: We cannot send more messages right now.
  PrivatePerson: The portal is for firms, not for private individuals.
  FirmKnown: The firm is already registered here.
  WeakPassword: The password is too weak.
  RegistrationNotFound: We cannot find the registration.
  FirmNotFound: We cannot find the firm.
  UnknownUtility: We do not know this utility.
  FirmNotOpen: The firm's status does not allow this now.
  FirmProfileChanged: The information has changed since you opened the page. Read it again first.
  NameNotWaiting: The name no longer waits for approval.
  ProfessionsNotWaiting: The professions no longer wait for approval.
  NotApprovedYet: You can invite more people when the firm has been approved.
  CaseNotFound: We cannot find the case.
  NoSuchCaseType: We cannot find the type of case.
  RoleMissing: You do not have the role this requires.
  ActionNotOpen: The case has changed since you opened it, so this cannot be done now.
  StaleVersion: Somebody else has saved in the meantime.
  InvalidForm: Some of the answers in the form must be corrected.
  FormIncomplete: Something is missing before you can submit.
  NotForYourProfession: This type of case is for other trades than yours.
  QualificationMissing: The firm lacks a valid qualification this type of case asks for.
  TypeNotOpen: This type of case is not open now.
  FirmNotApproved: The firm must be approved before you can submit.
  IntakeFrozen: Submissions are closed for the moment.
  UnknownItem: The answer is to an item that is not open.
  EmptyAnswer: Attach a file, or say why you cannot.
  AlreadyAnswered: A colleague has answered the same meanwhile.
  DocumentNotReady: One of the attachments cannot be used.
  NothingToRemove: The file has already been sent or removed.
  DateInThePast: The deadline must be today or later.
  InstantPassed: The time has already passed.
  BadInterval: The times must lie ahead, and the end must come after the start.
  FreezesOverlap: Downtime is planned then already.
  ConditionsMissing: The conditions do not fit the outcome.
  OwnProposal: You cannot decide on your own proposal.
  FreezeNotFound: We cannot find the downtime.
  NoSuchCaseworker: We cannot find the caseworker.
  CaseUnknown: We cannot find the case.
  UploadNotFound: We cannot find the upload. It may have expired.
  DocumentNotFound: We cannot find the document.
  FileTooLarge: The file is too large.
  FileEmpty: The file is empty.
  FileTypeNotAllowed: This type of file cannot be used here.
  PartsMissing: The whole file has not arrived.
  NotAccepted: The file cannot be opened now.
  NotASurvey: The document is not a survey we can show on a map.
  UploadNotOpen: The case does not take files now.
  EnoughPhotos: We have got as many photos as we can take. Call the duty centre if anything has changed.
  NotToBeJoined: Choose another incident that is open.
  ColleagueNotFound: We do not have this colleague's mobile number.
  IncidentMovedOn: Somebody else has come further with the incident, or closed it. See what has been done.
  IncidentNotFound: We cannot find the incident.
  NewsNotFound: We cannot find the post.
  NewsReaderNotFound: The address has no news from us. The link may be old.
  DeliveryNotFound: We cannot find the message.
  NotSentAgain: The message cannot be sent again.
  MessageNotFound: The portal sends no such message.
  SlugTaken: Another post already has this address.
  TextMissing: The text in bokmål is missing.
  PageNotFound: We cannot find the page.
  MethodNotAllowed: This address cannot be used like that.
  UnknownHost: No portal has this address.
  BodyNotJson: The content is not valid JSON.
  MalformedRequest: The request cannot be read.
  BodyTooLarge: What you sent is too large.
  BodyTooSlow: The rest of what you sent did not arrive in time. Try again.
  TooManyFields: The content has too many fields.
  PublicFileNotFound: We cannot find the picture or attachment.
  PublicNoticeNotFound: We cannot find the service notice.
  PublicNoticeMisplaced: This does not follow from what was said last.
  PublicNoticeOvertaken: Somebody else has changed the notice, or published something new on the same matter. Read it again.
  SecondPersonNeeded: Somebody else than its writer must release the notice.
  ReportNotKept: The report did not get through. Call the duty centre now.
  SignInNeeded: You must sign in.
  CsrfFailed: We could not confirm that the request came from the portal.
  SignatureInvalid: The signature is wrong or has expired.
  PartIncomplete: The part of the file has the wrong size.
  RangeNotSatisfiable: The file does not have the range you asked for.
  TooManyRequests: Too many requests. Wait a little and try again.
  OutOfService: A part of the portal is out of service right now. Nothing was changed.
  NotADutyOfficer: "Only staff with the role duty officer and a mobile number can be on the roster."
  RosterEntryNotFound: "This is no longer on the roster."
  ShiftNotHeld: "The shift is somebody else's now. See the roster and ask again."
  CriticalIsCalled: "For critical incidents we must always call. Choose \"Call and text\"."
  NoMobileKnown: "We have no mobile number for you."
  AnswerLate: We got no answer in time.
wait:
  seconds:
    one: one second
    other: "{count} seconds"
  minutes:
    one: one minute
    other: "{count} minutes"
refusal_detail:
  Overtaken: What you wrote stands here. See what is saved now, include what you want to keep, and save again.
  FreezesOverlap: "It lasts from {starts_at} until {ends_at}. Change that one instead."
  TooManySends: "Try again in {wait}."
  TooManyTries: "Try again in {wait}."
  ActionNotOpen: Somebody else may have been first.
  WrongLogin: After many tries you must wait a while before the right password works. You can also choose “Forgotten your password?” and make a new one.
  BlockedByFirm: The password is right. Talk to the user administrator of your firm.
  WrongCode: "Attempts left: {tries_left}."
  CodeExpired: Ask for a new code.
  LinkExpired: Ask for a new link.
  PrivatePerson: Private individuals find their forms on the municipality's website.
  StaleVersion: Reload the page to see what was saved, and make the change again.
  IntakeFrozen: Submissions open again on {ends_at}. The draft is saved.
  TypeNotOpen: It opens on {opens_at}.
  FileTooLarge: It can be at most {limit}.
  FileEmpty: Choose the file again, or take the picture once more.
  BodyTooLarge: It can be at most {limit}.
  TooManyFields: It can have at most {most}.
  FileTypeNotAllowed: "Types of file allowed: {allowed}. Save other documents as PDF first."
  DocumentNotReady: Upload the file again.
  NotAccepted: It must be checked and accepted first.
  CsrfFailed: Reload the page and try once more.
  AnswerLate: It may have been done all the same. It is safe to try again.
  UnknownUtility: Choose a utility from the list.
  FirmKnown: Ask the firm's administrator to add you as a user.
