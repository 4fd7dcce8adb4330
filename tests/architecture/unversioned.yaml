# The commands that name no version, by reason. Every other command is `Versioned` or an `Edit`, or says why not in `cannot_conflict`.
It creates or adds something, and replaces nothing:
  [CreateApiKey, CreateUtilityKey, MakeCalendarAddress, AskUtility, InviteUser, InviteStaff, StateQualification, RegisterFirm, MakeScreen,
   AskStaffPhoneRelease, RecordExport, AddAbsence, AddCaseRule, CreateCase, AddPrice, RequestTakeover, PlanFreeze, StageLegacyCases, StartLayerImport,
   AddLayerObjects, ExportMeterSwaps, LookUpMeter, AddUnit, PublishTypeVersion, RegisterCase, SendAdvanceNotice, AddStandardText, StartTypeDraft,
   RegisterUrgentOrder, CompleteUpload, StartFirmUpload, StartPublicFile, RegisterAccessRequest, AddRequestedDocuments,
   ProposeRetentionRule, ReportIssue, ReportEmergency, MakeOverride, WriteShiftNote, AskSwap, CreateWebhook, GiveFeedback, AnswerAsOwner]
It asks before it replaces anything:
  [RedactDocument]
It names its version in `edition`:
  [ApproveFirm, RejectFirm]
It names the very thing that it decides, which cannot change:
  [ApproveFirmName, RefuseFirmName, ApproveFirmProfessions, RefuseFirmProfessions, VerifyQualification, RefuseQualification, ConfirmStaffPhoneRelease,
   ApproveRetentionRule, AnswerSwap, WaiveInvoiceLine, CorrectInvoiceLine, WithdrawMeterFact, SettleFollowUp, ConfirmHandover, RecordPosting,
   SettleManualQuestion, ReviewRestore]
It removes or ends the one thing that it names, whatever its content:
  [RevokeApiKey, RevokeUtilityKey, DropCalendarAddress, WithdrawInvitation, DropQualification, EndScreen, RemoveStaff, RemoveUser, ReleasePhone,
   EndRememberedSessions, EndAbsence, RevokeExemption, RemovePrice, RemoveMapLayer, DeleteUnit, EndRetentionRule,
   DropManualChapter, RemovePublicFile, RemoveOverride, DeleteWebhook, MergeFirm, DiscardLegacyRows]
It sets one state or short value, which the page shows and another command changes back:
  [SuspendFirm, LockStaff, UnlockStaff, LockUser, UnlockUser, ReorderCaseRule, RetireStandardText, RestoreStandardText, JoinIssues,
   WithdrawNews, PauseWebhook, ResumeWebhook, RotateWebhookSecret, PutPicture, PutAttachment, AnswerRemark,
   RecordAttendance, ChooseSeminarMail, WithdrawSignUp]
It sends something, or sends it again:
  [ReplayParked, ResendInvitation, ResendHandover, ResendHandovers, ResendDelivery, AskTestCall, InviteToSeminar, SendWebhookTest, ReplayWebhook]
It is a step of an import, whose preview shows what it will change:
  [ImportFirms, ImportUsers, ImportMeters, SetChosenColumns, MendLegacyRow, ExplainLegacyWord, BringOverLegacyCases, HideImportedTexts]
It concerns only the caller's own account, view or subscription:
  [UnlinkAnsattporten, RemoveTotp, RenamePasskey, RemovePasskey, MakeRecoveryCodes, ChangePassword, UpdateMe, EndIntroduction, OpenPractice,
   EnterPractice, EndPractices, EraseMe, EndSession, EndEverySession, ActFor, LeaveFirm, SaveView, DropView, ChooseQueueColumns, SetPreferences,
   AskForNews, ConfirmNews, EndNews, EndSeminarMail, SubscribeToAddress, ConfirmSubscription, EndSubscriptions, EndSubscriptionsByText]
It is a step of a login, an enrolment or a confirmation by link:
  [BeginAnsattportenLogin, CompleteAnsattportenLogin, BeginAnsattportenLink, CompleteAnsattportenLink, BeginTotp, ConfirmTotp, BeginPasskey,
   AddPasskey, ProveAddress, ConfirmFirm, AcceptInvitation, BeginJoining, ResendJoiningCode, ConfirmJoining, ConfirmJoiningAndLogIn,
   JoinWithoutMobile, BeginLogin, LogInWithPasskey, ResendCode, AskLoginPasskey, CompleteFactor, BeginMobileEnrolment, ConfirmMobileEnrolment,
   BeginAppEnrolment, ConfirmAppEnrolment, BeginProviderLogin, CompleteProviderLogin, BeginMobileChange, ConfirmMobileChange, AskPasswordReset,
   ResetPassword, ResendRegistrationCode, ProveMobile, ProveEmail, SendStepUpCode, AskStepUpPasskey, StepUp]
The installation, the gateway or a provider sends it:
  [ImportFirm, ImportPerson, ConfigureUtility, ConfigureZone, ConfigureContact, ClaimResidentMessage, RecordDeliveryStatus,
   NoteManualQuestion, AcknowledgeByText, RecordSmsBlock]
