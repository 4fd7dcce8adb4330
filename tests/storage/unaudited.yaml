# The commands that may change data without an audit entry, by reason. auditing.py checks all others.
A draft or a preparation, whose result is audited:
  [create_case, save_form, renew_draft, restore_draft, attach_file, start_type_draft, save_type_draft, stage_legacy_cases, start_layer_import,
   add_layer_objects, start_upload, start_firm_upload, start_photo, start_public_file, set_chosen_columns]
A step of a login, an enrolment or a subscription, whose outcome is audited:
  [begin_login, begin_totp, begin_passkey, begin_app_enrolment, ask_login_passkey, ask_step_up_passkey, ask_password_reset, prove_mobile, prove_email,
   begin_ansattporten_link, begin_ansattporten_login, begin_provider_login, complete_provider_login, open_practice, ask_for_news, subscribe_to_address]
The user's own view:
  [read_messages, report_presence, mark_case_seen, save_view, drop_view, choose_queue_columns, act_for, rename_passkey, end_introduction]
In the case's timeline, the incident's log or the delivery log instead:
  [settle_question, acknowledge_incident, pass_on_incident, send_status_link, record_delivery_status, record_sms_block, send_webhook_test]
A counter:
  [claim_resident_message, note_manual_question]
Audited, except as a dry run, a repeat, a confirmation or the initial setup:
  [import_person, import_users, import_firms, update_firm, set_rules, report_emergency]
