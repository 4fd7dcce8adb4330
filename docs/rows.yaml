# The acceptance table: every statement of the source text, and the tests that show it.
# `later` names the issue a row (or what is left of it) waits for; `python -m tests.architecture.rows`
# prints the table and fails on a gap.

- id: R01
  says: Firm and utility exchange messages bound to a case; only professional firms get accounts.
  priority: 1
  tests:
    - tests/journeys/test_main_job_api.py::test_a_firm_comes_in_applies_answers_and_gets_its_decision
    - tests/journeys/test_bad_input_api.py::test_a_private_person_is_shown_the_way
    - tests/journeys/test_dialogue_api.py::test_firm_and_caseworker_write_to_each_other
    - tests/browser/test_dialogue.py::test_a_message_appears_on_the_other_side_and_is_answered
    - tests/storage/identity/test_joining.py::test_somebody_new_proves_a_mobile_and_is_in
    - tests/storage/identity/test_user_import.py::test_a_dry_run_says_what_would_happen_and_does_nothing
- id: R02
  says: There is one way in, and each case is routed to the right zone by itself.
  priority: 1
  tests:
    - tests/storage/cases/test_housekeeping.py::test_the_narrowest_zone_takes_the_case_and_setting_it_up_again_changes_nothing
    - tests/storage/cases/test_submit.py::test_without_a_zone_somebody_distributes_by_hand
    - tests/storage/cases/test_routing.py::test_a_case_comes_to_its_zone_with_the_zones_caseworker_named
    - tests/storage/cases/test_routing.py::test_what_no_zone_has_is_distributed_by_hand
    - tests/browser/test_zones.py::test_a_zone_is_made_and_a_case_sent_to_it
    - tests/storage/cases/test_every_type_submitted.py::test_every_type_reaches_its_zone_with_a_number_and_an_expected_answer
    - tests/storage/cases/test_following_cases.py::test_more_is_sent_to_an_open_case_and_lands_in_its_zone
    - tests/browser/test_zones.py::test_a_looked_up_property_goes_to_the_zone_whose_polygon_holds_it
- id: R03
  says: All forms are one catalogue, and a new type is added as data.
  priority: 1
  tests:
    - tests/storage/cases/test_catalogue.py::test_anybody_reads_it
    - tests/storage/cases/test_catalogue.py::test_a_case_keeps_the_version_it_began_with
    - tests/unit/cases/test_catalogue_checks.py::test_every_file_of_the_catalogue_is_sound
    - tests/unit/cases/test_every_type.py::test_the_catalogue_holds_what_is_promised
    - tests/storage/cases/test_publishing.py::test_a_new_type_is_added_without_a_deploy
    - tests/storage/cases/test_publishing.py::test_another_process_begins_with_it_without_a_restart
    - tests/journeys/test_catalogue_api.py::test_a_type_is_checked_published_drafted_and_renewed
    - tests/browser/test_catalogue.py::test_an_outdated_draft_is_taken_over_before_it_is_sent_in
- id: R04
  says: A firm submits an application from end to end.
  priority: 1
  tests:
    - tests/journeys/test_main_job_api.py::test_a_firm_comes_in_applies_answers_and_gets_its_decision
    - tests/storage/cases/test_other_types.py::test_a_discharge_permit_takes_six_weeks
    - tests/storage/cases/test_every_type_submitted.py::test_every_type_reaches_its_zone_with_a_number_and_an_expected_answer
- id: R05
  says: A firm places orders under lead-time rules.
  priority: 1
  tests:
    - tests/unit/chassis/norway/test_lead_time.py::test_an_order_arrives_before_ten_on_the_third_working_day_before
    - tests/proofs/test_deadlines.py::test_an_order_of_each_kind_is_in_time_by_its_own_rule
    - tests/storage/cases/test_orders.py::test_ten_on_monday_is_the_last_minute_for_thursday
    - tests/storage/cases/test_orders.py::test_the_last_window_goes_to_one_and_the_other_is_offered_the_next
- id: R06
  says: A firm asks for a preliminary statement and gets an answer document.
  priority: 1
  tests:
    - tests/storage/cases/test_other_types.py::test_a_statement_is_given_without_approval_or_appeal
    - tests/storage/notify/test_case_news.py::test_a_statement_is_told
    - tests/unit/cases/test_every_type.py::test_only_decisions_can_be_appealed_and_then_it_is_said_where
- id: R07
  says: A firm supplements a case, answering a deficiency letter or of its own accord.
  priority: 1
  tests:
    - tests/storage/cases/test_supplements.py::test_an_answer_has_a_file_or_a_reason_and_names_an_open_item
    - tests/storage/documents/test_uploads.py::test_the_file_of_an_answer_names_its_item
    - tests/storage/cases/test_following_cases.py::test_more_is_sent_to_an_open_case_and_lands_in_its_zone
    - tests/storage/cases/test_letters.py::test_answers_change_the_form_and_each_makes_a_version
    - tests/storage/cases/test_letters.py::test_a_firm_sends_more_of_its_own_accord_at_any_open_stage
    - tests/storage/cases/test_letters.py::test_more_may_come_at_every_stage_until_it_is_decided
    - tests/journeys/test_main_job_api.py::test_a_firm_comes_in_applies_answers_and_gets_its_decision
- id: R08
  says: A firm delivers final documentation against a checklist.
  priority: 1
  tests:
    - tests/browser/test_work.py::test_a_plumber_orders_documents_and_is_done
    - tests/browser/test_work.py::test_photos_taken_without_coverage_arrive_once_after_the_browser_was_killed
    - tests/journeys/test_work_api.py::test_a_plumber_orders_builds_documents_and_is_done
- id: R09
  says: "Repeating work is easy: prefilled forms, copies of earlier cases, notifications."
  priority: 2
  tests:
    - tests/storage/cases/test_origins.py::test_a_copy_takes_the_answers_along_but_no_files_and_no_past_days
    - tests/storage/cases/test_origins.py::test_a_case_that_follows_on_has_place_and_client
    - tests/storage/cases/test_origins.py::test_who_is_responsible_is_remembered_from_ones_own_last_case
    - tests/browser/test_shared_drafts.py::test_a_copy_begins_with_the_answers_and_says_what_was_left
    - tests/browser/test_addresses.py::test_the_address_fills_in_the_numbers_of_each_property
- id: R10
  says: The portal is plain, accessible (WCAG 2.1 AA) and usable on a phone.
  priority: 1
  tests:
    - tests/browser/test_axe.py::test_axe_finds_nothing_on_any_page
    - tests/browser/test_main_job.py::test_from_draft_to_decision
    - tests/browser/test_without_scripts.py::test_a_notice_is_sent_in_with_its_files
- id: R11
  says: A firm sees all its own cases, with filter, search, whose turn it is and deadlines.
  priority: 1
  tests:
    - tests/storage/cases/test_lists.py::test_the_firms_list_is_what_the_database_holds
    - tests/storage/cases/test_lists.py::test_pages_hold_every_case_once
    - tests/storage/cases/test_lists.py::test_nobody_lists_what_is_not_theirs
    - tests/storage/cases/test_lists.py::test_search_finds_number_place_property_title_type_and_firm
    - tests/storage/cases/test_lists.py::test_a_deadline_narrows_by_now_by_days_or_by_a_day
    - tests/storage/cases/test_overview.py::test_the_first_page_counts_whose_turn_it_is_and_shows_the_next_deadline
    - tests/storage/cases/test_overview.py::test_a_file_holds_what_the_list_holds_and_no_more
    - tests/unit/gateway/test_case_file.py::test_every_page_is_in_it_and_excel_reads_it
    - tests/browser/test_overview.py::test_a_firm_narrows_its_list_saves_that_and_takes_it_out
- id: R12
  says: A firm follows the progress on a timeline with dates and the expected answer.
  priority: 1
  tests:
    - tests/journeys/test_main_job_api.py::test_a_firm_comes_in_applies_answers_and_gets_its_decision
    - tests/storage/cases/test_rorm_journey.py::test_the_timeline_shows_the_progress_but_not_the_utilitys_own_reasons
    - tests/journeys/test_live_api.py::test_a_change_is_seen_by_the_firm_and_by_no_other
    - tests/browser/test_live.py::test_an_open_case_page_asks_for_nothing_until_something_happens
    - tests/storage/cases/test_endings.py::test_more_time_is_a_decision_with_a_reason_told_before_the_limit_ends
    - tests/storage/cases/test_endings.py::test_an_answer_on_the_way_after_a_month_once
    - tests/storage/cases/test_overview.py::test_what_the_other_side_does_is_unread_until_one_looks
- id: R13
  says: All incoming and outgoing documents of a case can be read, save internal and shielded ones.
  priority: 1
  tests:
    - tests/storage/documents/test_journal.py::test_the_firms_list_is_the_journal_less_internal_and_shielded
    - tests/storage/documents/test_journal.py::test_no_firm_reaches_what_is_hidden_by_any_way
    - tests/storage/documents/test_journal.py::test_the_rule_stays_when_the_case_changes_firm
    - tests/storage/documents/test_journal.py::test_a_document_put_on_the_case_bears_title_date_and_number
    - tests/storage/documents/test_shielding.py::test_it_is_gone_for_the_firm_and_there_again_when_lifted
    - tests/storage/documents/test_shielding.py::test_the_midnight_after_the_last_day_shows_it_again
    - tests/journeys/test_internal_documents_api.py::test_firms_read_the_journal_less_what_is_internal_and_shielded
    - tests/browser/test_internal_documents.py::test_the_firm_reads_what_goes_out_and_loses_what_is_shielded_at_once
    - tests/storage/documents/test_reading.py::test_the_firm_and_the_utility_read
    - tests/storage/documents/test_letters.py::test_the_receipt_stands_in_the_journal
    - tests/storage/documents/test_uploads.py::test_the_journal_numbers_what_came_before_and_after_the_receipt
    - tests/storage/documents/test_pages.py::test_who_may_not_read_the_file_sees_no_page
    - tests/browser/test_viewer.py::test_a_caseworker_reads_a_drawing_and_writes_the_deficiency_beside_it
    - tests/browser/test_viewer.py::test_on_a_phone_without_scripts_each_page_is_a_link
- id: R14
  says: A wizard leads through steps with help, checks, a summary, a receipt, and can be resumed.
  priority: 1
  tests:
    - tests/journeys/test_main_job_api.py::test_a_firm_comes_in_applies_answers_and_gets_its_decision
    - tests/storage/cases/test_drafts.py::test_a_draft_is_found_again_by_a_colleague
    - tests/storage/cases/test_submit.py::test_every_missing_answer_is_named_at_once
    - tests/browser/test_without_scripts.py::test_a_notice_is_sent_in_with_its_files
    - tests/browser/test_shared_drafts.py::test_a_reload_and_an_ended_session_lose_nothing
- id: R15
  says: Anybody finds a firm by name or number, tolerant of spelling, without personal data.
  priority: 1
  tests:
    - tests/storage/identity/test_finding_firms.py::test_spelling_is_forgiven
    - tests/storage/identity/test_finding_firms.py::test_what_the_public_may_know_and_nothing_more
    - tests/unit/gateway/test_finding_firms.py::test_an_address_searches_so_often_and_no_more
    - tests/journeys/test_firms_api.py::test_anybody_finds_a_firm_and_comes_to_its_login
- id: R16
  says: From a found firm it is one step to the login with that firm.
  priority: 1
  tests:
    - tests/browser/test_firms.py::test_from_a_hit_it_is_one_click_to_the_login_of_that_firm
    - tests/unit/identity/test_acting.py::test_the_firm_chosen_before_the_login_comes_first_when_one_is_in_it
- id: R17
  says: A firm that is not found can register right there.
  priority: 1
  tests:
    - tests/browser/test_firms.py::test_no_hit_registers_right_there_with_what_was_typed
- id: R18
  says: "A manual is built in: searchable, versioned, printable, linked from each step."
  priority: 1
  tests:
    - tests/unit/gateway/test_manual.py::test_a_question_in_ones_own_words_finds_its_answer_first
    - tests/unit/gateway/test_manual.py::test_every_screen_leads_to_its_own_place
    - tests/storage/notify/test_manual.py::test_readers_have_the_newest_and_all_versions_are_kept
    - tests/storage/documents/test_printed_manual.py::test_it_is_typeset_with_contents_links_and_pictures
    - tests/browser/test_manual.py::test_a_question_finds_its_answer_or_gets_one
- id: R19
  says: The portal works in current Chrome, Edge, Firefox and Safari, and says when a browser is too old.
  priority: 1
  tests:
    - tests/browser/test_without_scripts.py::test_an_old_browser_says_so_and_a_new_one_does_not
    - tests/browsers/test_main_job.py::test_a_notice_is_sent_in
- id: R20
  says: "Nothing stale is shown after a deploy: a prompt to reload, drafts kept, a status page."
  priority: 1
  tests:
    - tests/storage/cases/test_drafts.py::test_the_second_of_two_tabs_is_told_and_overwrites_nothing
    - tests/browser/test_shared_drafts.py::test_two_colleagues_choose_field_by_field_whose_answer_stands
    - tests/browser/test_shared_drafts.py::test_a_reload_and_an_ended_session_lose_nothing
    - tests/unit/gateway/test_issues.py::test_the_status_says_what_works_with_every_service_away
    - tests/browser/test_live.py::test_a_page_from_before_a_deploy_offers_the_new_version
- id: R21
  says: A past seminar shows its attendance and thanks.
  priority: 2
  tests:
    - tests/storage/notify/test_around_seminars.py::test_those_who_came_are_thanked_once
    - tests/storage/notify/test_around_seminars.py::test_who_came_is_counted_at_the_door
    - tests/browser/test_seminars.py::test_a_seminar_from_its_invitation_to_its_last_answer
- id: R22
  says: Participants give feedback on a seminar, and it is followed up.
  priority: 2
  tests:
    - tests/storage/notify/test_around_seminars.py::test_questions_and_feedback_are_followed_up_until_each_is_settled
    - tests/browser/test_seminars.py::test_a_seminar_from_its_invitation_to_its_last_answer
- id: R23
  says: Presentations are attached to a seminar.
  priority: 2
  tests:
    - tests/storage/notify/test_around_seminars.py::test_presentations_and_photos_stand_on_its_page
- id: R24
  says: A picture has a required alternative text, caption and credit.
  priority: 2
  tests:
    - tests/storage/notify/test_public_files.py::test_a_picture_has_alternative_text_caption_and_credit
    - tests/storage/documents/test_public_files.py::test_anybody_reads_a_file_while_its_page_is_public
    - tests/browser/test_news.py::test_a_post_is_written_as_it_will_look
    - tests/storage/notify/test_around_seminars.py::test_presentations_and_photos_stand_on_its_page
- id: R25
  says: News posts are dated, newest first, with permalinks and an archive.
  priority: 1
  tests:
    - tests/storage/notify/test_news.py::test_the_list_is_paged_newest_first
    - tests/storage/notify/test_news.py::test_a_published_post_is_public
    - tests/storage/notify/test_news.py::test_a_post_has_its_address_from_its_title
- id: R26
  says: Two factors are mandatory in both portals, without a way round.
  priority: 1
  tests:
    - tests/storage/identity/test_login.py::test_two_factors_open_a_session
    - tests/storage/identity/test_two_factor_policy.py::test_no_day_opens_a_session_without_the_second_factor
    - tests/browser/test_two_factor_policy.py::test_the_day_and_the_words_are_told_and_open_no_way_round
    - tests/storage/identity/test_login.py::test_a_stranger_has_no_attempt_and_no_other_method_is_set_up
    - tests/journeys/test_factors_api.py::test_a_stolen_password_enrols_nothing_and_reaches_no_case
    - tests/browser/test_security.py::test_staff_make_a_passkey_and_log_in_with_it
    - tests/journeys/test_no_way_round_api.py::test_no_session_without_a_second_factor
    - tests/storage/identity/test_provider_login.py::test_a_password_there_alone_is_not_enough_here
    - tests/browser/test_provider.py::test_a_password_there_alone_leads_on_to_a_mobile_here
- id: R27
  says: A known user without a mobile must register one at the next login.
  priority: 1
  tests:
    - tests/storage/identity/test_enrolment.py::test_the_e_mailed_proof_and_a_code_to_the_new_mobile_enrol_it
    - tests/storage/identity/test_enrolment.py::test_a_password_alone_enrols_nothing
    - tests/browser/test_security.py::test_whoever_has_no_mobile_registers_one_by_the_link_in_the_mail
- id: R28
  says: The SMS code is used in that same login.
  priority: 1
  tests:
    - tests/storage/identity/test_enrolment.py::test_the_e_mailed_proof_and_a_code_to_the_new_mobile_enrol_it
- id: R29
  says: Later logins send the code at once, with masked number, limits, expiry and resend.
  priority: 1
  tests:
    - tests/storage/identity/test_login.py::test_two_factors_open_a_session
    - tests/storage/identity/test_login.py::test_a_resend_is_a_minute_away_and_a_number_takes_three_in_ten_minutes
    - tests/storage/identity/test_login.py::test_a_code_lives_five_minutes_and_an_attempt_fifteen
    - tests/storage/identity/test_pumping.py::test_an_attack_ends_at_its_limit
- id: R30
  says: A new user gives and proves a mobile while registering.
  priority: 1
  tests:
    - tests/storage/identity/test_registration.py::test_a_firm_waits_once_both_are_proven
    - tests/storage/identity/test_registration.py::test_a_wrong_code_counts_and_the_fifth_voids_it
- id: R31
  says: Enrolment explains why a second factor is wanted, in words that can be edited.
  priority: 2
  tests:
    - tests/storage/identity/test_utilities.py::test_what_was_configured_is_what_everybody_reads
    - tests/unit/gateway/test_finding_firms.py::test_enrolment_explains_itself_in_the_utility_s_own_words
    - tests/storage/identity/test_two_factor_policy.py::test_an_administrator_says_when_and_why_and_everybody_reads_it
    - tests/browser/test_two_factor_policy.py::test_the_day_and_the_words_are_told_and_open_no_way_round
- id: R32
  says: Logins are audited, and a lost phone is replaced through a checked recovery.
  priority: 1
  tests:
    - tests/storage/identity/test_login.py::test_nothing_secret_is_kept_or_told_in_the_open
    - tests/storage/identity/test_users.py::test_a_lost_phone_is_replaced_by_the_proof_of_the_next_login
    - tests/storage/identity/test_staff.py::test_two_administrators_release_a_lost_phone
    - tests/journeys/test_own_data_api.py::test_what_one_did_everywhere_is_taken_out_listed_and_in_the_trail
    - tests/storage/identity/test_trail.py::test_a_persons_trail_shows_changes_and_failed_tries
    - tests/journeys/test_people_api.py::test_somebody_is_invited_joins_is_locked_and_gets_a_new_phone
    - tests/storage/identity/test_recovery_codes.py::test_one_stands_in_for_the_phone_once_and_the_owner_is_told
    - tests/storage/identity/test_security_events.py::test_what_happens_is_shown_newest_first
- id: R33
  says: An account is one person's; shared mailboxes and shared mobiles are warned against.
  priority: 1
  tests:
    - tests/storage/identity/test_invitations.py::test_what_whoever_invites_and_joins_should_look_at_once_more
    - tests/storage/identity/test_users.py::test_shared_mailboxes_and_mobiles_show
    - tests/unit/identity/test_shared_mailboxes.py::test_shared
- id: R34
  says: Firm administrators and operators add and remove users.
  priority: 1
  tests:
    - tests/storage/identity/test_users.py::test_who_is_removed_is_out_and_the_account_stays
    - tests/storage/identity/test_staff.py::test_a_post_ends
    - tests/storage/identity/test_last_administrator.py::test_when_both_leave_one_stays
    - tests/journeys/test_people_api.py::test_the_utility_administers_users_and_staff
    - tests/browser/test_user_administration.py::test_a_user_is_invited_joins_without_scripts_and_is_locked
- id: R35
  says: Plumbers, contractors and consultants are told apart, and at least 150 firms fit.
  priority: 1
  tests:
    - tests/storage/cases/test_drafts.py::test_only_professions_of_the_type_may_draft_it
    - tests/storage/cases/test_submit.py::test_the_profession_is_asked_again
    - tests/storage/identity/test_known_firms.py::test_two_hundred_firms_of_every_profession_fit_and_are_told_apart
- id: R36
  says: A training utility with made-up cases exists.
  priority: 2
  tests:
    - tests/browser/test_practice.py::test_a_newcomer_is_led_through_a_whole_case_on_both_sides
    - tests/storage/identity/test_practice.py::test_one_person_plays_both_sides_and_gets_no_right_elsewhere
    - tests/storage/notify/test_practice.py::test_no_phone_rings_and_no_mail_leaves
- id: R37
  says: Questions can be asked at sign-up, and answers are collected.
  priority: 3
  tests:
    - tests/storage/notify/test_around_seminars.py::test_questions_and_feedback_are_followed_up_until_each_is_settled
    - tests/browser/test_seminars.py::test_a_seminar_from_its_invitation_to_its_last_answer
- id: R38
  says: The portal opens at a set instant.
  priority: 1
  tests:
    - tests/storage/cases/test_catalogue.py::test_a_type_that_opens_later_may_be_drafted
    - tests/storage/cases/test_opening.py::test_drafts_are_made_before_and_sent_in_from_the_instant_on
    - tests/storage/cases/test_opening.py::test_the_opening_moves_until_it_has_been
- id: R39
  says: Users report problems and see known issues and release notes.
  priority: 2
  tests:
    - tests/storage/notify/test_issues.py::test_who_reports_the_same_hears_the_same_and_when_it_is_mended
    - tests/storage/notify/test_issues.py::test_everybody_is_told_of_a_known_one_until_two_weeks_after_it_was_mended
    - tests/unit/gateway/test_issues.py::test_what_is_new_is_marked_for_thirty_days_or_until_it_is_read
    - tests/browser/test_issues.py::test_a_fault_is_reported_without_a_login_and_mended
- id: R40
  says: A contact box that can be edited stands on every page.
  priority: 1
  tests:
    - tests/storage/notify/test_contact_points.py::test_an_editor_sets_one_and_everybody_reads_it_at_once
    - tests/browser/test_contacts.py::test_an_editor_changes_a_number_and_everybody_reads_it
- id: R41
  says: A seminar has a programme of items with time, title and speaker.
  priority: 2
  tests:
    - tests/unit/gateway/test_seminars.py::test_a_programme_is_pasted_as_it_stands_in_a_letter_or_a_spreadsheet
    - tests/browser/test_seminars.py::test_a_seminar_from_its_invitation_to_its_last_answer
- id: R42
  says: A seminar has several slots.
  priority: 1
  tests:
    - tests/storage/notify/test_seminars.py::test_firms_sign_up_for_the_slot_of_their_profession
    - tests/browser/test_seminars.py::test_a_seminar_from_its_invitation_to_its_last_answer
- id: R43
  says: A slot is restricted to professions, and sign-up enforces it.
  priority: 1
  tests:
    - tests/storage/notify/test_seminars.py::test_firms_sign_up_for_the_slot_of_their_profession
    - tests/browser/test_seminars.py::test_a_seminar_from_its_invitation_to_its_last_answer
- id: R44
  says: Slots have times and a calendar file.
  priority: 2
  tests:
    - tests/unit/gateway/test_seminars.py::test_a_calendar_program_hears_that_a_slot_is_called_off
    - tests/storage/notify/test_seminars.py::test_who_has_signed_up_hears_of_another_time_and_keeps_the_seats
- id: R45
  says: A seminar has a venue.
  priority: 3
  tests:
    - tests/unit/gateway/test_seminars.py::test_a_calendar_program_hears_that_a_slot_is_called_off
    - tests/browser/test_seminars.py::test_a_seminar_from_its_invitation_to_its_last_answer
- id: R46
  says: A firm signs up in the portal with a head count.
  priority: 1
  tests:
    - tests/storage/notify/test_seminars.py::test_firms_sign_up_for_the_slot_of_their_profession
    - tests/storage/notify/test_seminars.py::test_firms_who_sign_up_at_once_get_no_more_seats_than_there_are
    - tests/browser/test_seminars.py::test_a_seminar_from_its_invitation_to_its_last_answer
- id: R47
  says: Sign-up closes at midnight after the last day, and organisers get a list.
  priority: 1
  tests:
    - tests/storage/notify/test_seminars.py::test_sign_up_closes_at_midnight_in_oslo
    - tests/unit/gateway/test_seminars.py::test_a_firm_on_the_list_runs_nothing_in_a_spreadsheet
- id: R48
  says: A freeze window stops new cases and supplements between two instants.
  priority: 1
  tests:
    - tests/storage/cases/test_freezes.py::test_new_cases_stop_at_the_instant_and_start_again_at_the_instant
    - tests/storage/cases/test_freezes.py::test_supplements_stop_but_withdrawing_and_the_utilitys_own_work_go_on
- id: R49
  says: Firms are invited to a seminar by e-mail, by profession, with opt-out rules.
  priority: 2
  tests:
    - tests/storage/notify/test_around_seminars.py::test_firms_of_the_professions_are_invited_once_unless_they_said_no
    - tests/storage/notify/test_around_seminars.py::test_who_has_not_answered_is_reminded_once_and_says_no_from_the_mail
    - tests/browser/test_seminars.py::test_a_seminar_from_its_invitation_to_its_last_answer
- id: R50
  says: A freeze is an interval of instants; week numbers are only shown.
  priority: 1
  tests:
    - tests/unit/cases/test_freezes.py::test_the_state_follows_from_the_instants
    - tests/storage/cases/test_freezes.py::test_a_freeze_ends_after_it_starts_and_in_the_future
- id: R51
  says: A freeze also stops orders, save urgent ones.
  priority: 1
  tests:
    - tests/storage/cases/test_orders.py::test_a_freeze_stops_orders_and_urgent_ones_pass
- id: R52
  says: A case has a zone with a shown contact, and an operator may open a single logged exemption.
  priority: 1
  tests:
    - tests/journeys/test_main_job_api.py::test_a_firm_comes_in_applies_answers_and_gets_its_decision
    - tests/storage/cases/test_exemptions.py::test_one_case_goes_through_and_no_other
    - tests/storage/cases/test_exemptions.py::test_one_firm_goes_through_until_the_exemption_ends
    - tests/browser/test_freezes.py::test_one_freeze_in_every_place
    - tests/browser/test_zones.py::test_a_zone_is_made_and_a_case_sent_to_it
- id: R53
  says: An emergency box with the duty centre's number stands on every page, and the centre registers orders.
  priority: 1
  tests:
    - tests/journeys/test_emergency_api.py::test_a_report_rings_the_person_on_call_who_takes_it_by_a_key
    - tests/browser/test_watch.py::test_a_night_from_the_text_to_the_note_for_the_next_shift
    - tests/storage/notify/test_logbook.py::test_an_order_that_the_emergency_called_for_stands_on_its_page
    - tests/storage/cases/test_urgent_orders.py::test_the_crew_goes_and_the_firm_finds_a_notice_to_complete
- id: R54
  says: An unanswered deficiency letter is reminded of, listed, and can close the case with notice.
  priority: 1
  tests:
    - tests/storage/cases/test_supplements.py::test_the_last_day_is_the_firms_to_its_end
    - tests/storage/cases/test_unanswered.py::test_reminder_notice_closing_and_letter_in_that_order
    - tests/storage/cases/test_unanswered.py::test_a_leader_sees_what_would_happen_and_closes_many
    - tests/storage/cases/test_unanswered.py::test_the_overdue_list_says_what_may_be_closed_and_from_when
    - tests/storage/notify/test_life_news.py::test_a_reminder_goes_out_while_the_letter_waits
    - tests/storage/documents/test_following.py::test_an_interim_answer_and_a_closing_are_letters
    - tests/unit/documents/test_letters.py::test_the_closing_letter_says_that_a_new_application_is_needed
    - tests/browser/test_life.py::test_the_overdue_list_and_the_counts_can_be_read
- id: R55
  says: A closed case is not reopened by the firm but offers a new, prefilled application.
  priority: 1
  tests:
    - tests/storage/cases/test_unanswered.py::test_a_new_application_is_based_on_the_closed_one
    - tests/unit/gateway/test_new_application.py::test_one_press_copies_it_into_a_draft
    - tests/unit/gateway/test_new_application.py::test_who_only_reads_is_offered_nothing
- id: R56
  says: The end of a freeze can be moved, and every banner and message follows.
  priority: 1
  tests:
    - tests/storage/cases/test_freezes.py::test_the_sweep_tells_each_change_once
    - tests/storage/notify/test_case_news.py::test_old_news_of_a_freeze_is_not_told
    - tests/storage/cases/test_unanswered.py::test_a_date_that_a_freeze_moves_is_reminded_of_anew_and_voids_the_notice
- id: R57
  says: New cases and documents in existing cases have independent switches.
  priority: 1
  tests:
    - tests/storage/cases/test_freezes.py::test_supplements_stop_but_withdrawing_and_the_utilitys_own_work_go_on
    - tests/unit/cases/test_freezes.py::test_only_freezes_of_supplements_that_stand_move_dates
- id: R58
  says: A case type is valid from and to an instant, and says in which channel.
  priority: 1
  tests:
    - tests/storage/cases/test_catalogue.py::test_a_type_that_has_closed_takes_no_drafts_and_no_submits
    - tests/storage/cases/test_catalogue.py::test_a_type_that_opens_later_may_be_drafted
    - tests/storage/cases/test_publishing.py::test_a_scheduled_version_waits_for_its_instant
    - tests/unit/cases/test_every_type.py::test_everybody_is_told_how_long_for_whom_and_where_to_read_more
    - tests/storage/cases/test_catalogue.py::test_a_form_moves_into_the_portal_at_an_instant
- id: R59
  says: The business or owner is a party of the case, the professional firm is the applicant.
  priority: 1
  tests:
    - tests/storage/cases/test_other_types.py::test_a_discharge_permit_takes_six_weeks
    - tests/storage/cases/test_clients.py::test_a_permit_is_for_the_business_and_the_firm_applies
    - tests/storage/cases/test_clients.py::test_the_number_of_the_business_is_checked_and_a_wrong_one_is_nobodys
    - tests/storage/cases/test_clients.py::test_number_and_contact_are_asked_for
    - tests/storage/cases/test_clients.py::test_the_business_has_no_access_by_being_a_party
    - tests/storage/cases/test_clients.py::test_work_on_a_home_is_for_its_owner
    - tests/unit/documents/test_letters.py::test_the_decision_names_whom_it_is_for_with_its_number
- id: R60
  says: "Both kinds of permit exist: discharge to sewer and discharge to nature."
  priority: 1
  tests:
    - tests/unit/cases/test_every_type.py::test_the_catalogue_holds_what_is_promised
    - tests/storage/cases/test_every_type_submitted.py::test_every_type_reaches_its_zone_with_a_number_and_an_expected_answer
- id: R61
  says: Only approved professional firms may apply, enforced by the server.
  priority: 1
  tests:
    - tests/storage/cases/test_submit.py::test_a_firm_not_approved_may_draft_but_not_submit
    - tests/storage/cases/test_submit.py::test_a_firm_stopped_since_its_token_was_signed_cannot_submit
    - tests/storage/identity/test_api_keys.py::test_a_firm_that_waits_gets_no_key
    - tests/storage/identity/test_api_keys.py::test_a_key_of_a_firm_no_longer_approved_proves_nobody
    - tests/proofs/test_authorization.py::test_nobody_passes_a_border_and_everybody_passes_their_own_doors
- id: R62
  says: Legacy cases are imported open or closed, with their status mapped.
  priority: 1
  tests:
    - tests/storage/cases/test_legacy_cases.py::test_an_open_case_goes_on_here
    - tests/storage/cases/test_legacy_cases.py::test_a_word_is_explained_once_for_all_rows
    - tests/storage/cases/test_legacy_cases.py::test_the_same_file_again_makes_no_case_twice_and_a_newer_one_changes_them
    - tests/unit/cases/test_legacy_rows.py::test_a_row_becomes_a_case
- id: R63
  says: New applications are taken from a set start on.
  priority: 1
  tests:
    - tests/storage/cases/test_opening.py::test_drafts_are_made_before_and_sent_in_from_the_instant_on
    - tests/storage/cases/test_catalogue.py::test_a_type_that_opens_later_may_be_drafted
    - tests/storage/cases/test_freezes.py::test_new_cases_stop_at_the_instant_and_start_again_at_the_instant
    - tests/storage/cases/test_catalogue.py::test_nothing_is_sent_in_before_the_utility_goes_live
- id: R64
  says: A form finder leads from an old form's name to the new type, without login.
  priority: 2
  tests:
    - tests/storage/cases/test_catalogue.py::test_anybody_reads_it
    - tests/unit/cases/test_finding_types.py::test_one_finds_it_by_what_one_remembers
    - tests/storage/cases/test_catalogue.py::test_an_old_form_leads_to_its_type
    - tests/browser/test_catalogue.py::test_a_stranger_finds_the_form_by_its_old_name_and_reads_it_on_paper
- id: R65
  says: Links of the website lead straight to a catalogue entry.
  priority: 2
  tests:
    - tests/unit/cases/test_finding_types.py::test_old_addresses_lead_to_the_type_that_took_their_place
    - tests/storage/cases/test_catalogue.py::test_an_old_form_leads_to_its_type
    - tests/browser/test_catalogue.py::test_a_stranger_finds_the_form_by_its_old_name_and_reads_it_on_paper
- id: R66
  says: The portal shows where private forms are and holds none itself.
  priority: 1
  tests:
    - tests/journeys/test_bad_input_api.py::test_a_private_person_is_shown_the_way
    - tests/browser/test_catalogue.py::test_a_stranger_finds_the_form_by_its_old_name_and_reads_it_on_paper
    - tests/browser/test_firms.py::test_a_private_person_is_shown_where_their_forms_are
- id: R67
  says: Firms with something outstanding are reminded before a freeze.
  priority: 2
  tests:
    - tests/storage/cases/test_exemptions.py::test_firms_with_something_outstanding_are_reminded_once
    - tests/storage/notify/test_freeze_news.py::test_a_firm_with_something_outstanding_is_reminded_by_text_and_mail
    - tests/storage/notify/test_freeze_news.py::test_a_firm_that_answered_in_the_meantime_is_not_reminded
- id: R68
  says: Imported cases are visible to the right firm with parties, status and documents from day one.
  priority: 1
  tests:
    - tests/storage/cases/test_legacy_cases.py::test_each_firm_sees_its_own_with_number_status_and_parties
    - tests/storage/cases/test_legacy_cases.py::test_a_firm_that_comes_later_finds_its_cases
    - tests/storage/cases/test_legacy_cases.py::test_a_designer_let_in_later_takes_part_in_its_cases
    - tests/storage/documents/test_legacy_files.py::test_each_file_comes_once_and_internal_ones_stay_internal
    - tests/browser/test_going_live.py::test_old_cases_come_in_and_their_firm_finds_them_by_their_number
- id: R69
  says: An operator transfers a case between firms, logged.
  priority: 1
  tests:
    - tests/storage/cases/test_transfers.py::test_the_new_firm_has_the_case_and_the_former_what_it_had_seen
    - tests/storage/cases/test_transfers.py::test_who_said_yes_why_and_when_is_kept
    - tests/storage/cases/test_transfers.py::test_where_a_new_application_is_demanded_the_new_firm_gets_a_draft
    - tests/storage/documents/test_parties.py::test_the_former_firm_keeps_what_it_sent_and_sees_nothing_new
    - tests/journeys/test_parties_api.py::test_a_firm_joins_a_case_and_takes_it_over
    - tests/browser/test_parties.py::test_a_firm_is_invited_joins_and_takes_the_case_over
- id: R70
  says: Role, contact, name, number and mergers of firms can change on a case.
  priority: 1
  tests:
    - tests/storage/cases/test_transfers.py::test_a_new_name_and_number_follow_running_cases_and_no_others
    - tests/storage/cases/test_transfers.py::test_people_get_new_names_and_one_who_left_leaves_the_cases_to_others
    - tests/storage/cases/test_parties.py::test_a_colleague_becomes_the_contact
    - tests/storage/cases/test_corrections.py::test_a_contact_is_chosen_among_those_who_write_for_the_firm
    - tests/storage/cases/test_corrections.py::test_a_partys_role_and_right_are_corrected_at_once
    - tests/storage/identity/test_known_firms.py::test_a_mistyped_name_or_number_is_corrected_and_told
    - tests/storage/cases/test_parties.py::test_an_invited_firm_sees_the_invitation_and_then_the_case
    - tests/storage/cases/test_transfers.py::test_a_merged_firm_brings_its_parts_in_other_cases_with_it
    - tests/storage/cases/test_firms_change.py::test_running_cases_are_the_other_firm_s_with_their_history
    - tests/storage/identity/test_firm_desk.py::test_people_rights_and_sessions_move_to_the_firm_that_goes_on
    - tests/journeys/test_firms_api.py::test_a_firm_is_stopped_lifted_and_merged_and_its_case_follows
- id: R71
  says: Data of legacy cases are checked before the import.
  priority: 2
  tests:
    - tests/storage/cases/test_legacy_cases.py::test_what_is_wrong_is_counted_mended_in_place_and_stays_mended
    - tests/unit/cases/test_legacy_rows.py::test_what_keeps_a_row_out
- id: R72
  says: The emergency path depends on no freeze and no login.
  priority: 1
  tests:
    - tests/unit/gateway/test_emergencies.py::test_it_is_taken_in_with_every_service_away
    - tests/journeys/test_emergencies_parts_down.py::test_with_a_part_stopped_the_phone_rings
    - tests/storage/notify/test_incidents.py::test_with_nobody_on_call_the_report_is_kept_and_left_to_the_lifeline
- id: R73
  says: A catalogue page gives an overview of all applications and orders.
  priority: 1
  tests:
    - tests/storage/cases/test_catalogue.py::test_anybody_reads_it
    - tests/unit/cases/test_every_type.py::test_everybody_is_told_how_long_for_whom_and_where_to_read_more
    - tests/storage/cases/test_catalogue.py::test_it_says_what_can_be_ordered_and_how_long_before
    - tests/browser/test_catalogue.py::test_a_stranger_finds_the_form_by_its_old_name_and_reads_it_on_paper
- id: R74
  says: A firm registers itself.
  priority: 1
  tests:
    - tests/journeys/test_main_job_api.py::test_a_firm_comes_in_applies_answers_and_gets_its_decision
    - tests/storage/identity/test_registration.py::test_a_firm_waits_once_both_are_proven
    - tests/browser/test_firms.py::test_no_hit_registers_right_there_with_what_was_typed
    - tests/storage/identity/test_finding_firms.py::test_a_firm_taken_at_its_word_is_checked_when_the_register_is_back
- id: R75
  says: A registration is handled in a queue with its age, and the decision is told by e-mail and as a letter.
  priority: 1
  tests:
    - tests/storage/identity/test_firms.py::test_a_registrar_lets_a_firm_in_once
    - tests/storage/identity/test_firms.py::test_the_queue_is_paged_by_who_asked_first
    - tests/storage/notify/test_case_news.py::test_a_firm_is_told_how_its_registration_fares
    - tests/storage/identity/test_firm_desk.py::test_the_list_is_searched_by_name_and_number
    - tests/browser/test_firms.py::test_a_registrar_stops_a_firm_and_lets_it_go_on
    - tests/journeys/test_firms_api.py::test_a_firm_is_let_in_at_one_more_utility
    - tests/storage/documents/test_firm_letters.py::test_each_decision_is_a_letter_in_the_firms_language
- id: R76
  says: A firm's e-mail addresses are kept per purpose, proven, and confirmed yearly; bounces are handled.
  priority: 1
  tests:
    - tests/storage/identity/test_registration.py::test_a_wrong_link_and_a_stranger_are_refused
    - tests/storage/identity/test_firm_profile.py::test_every_change_is_told_and_a_new_address_is_used_when_it_is_proven
    - tests/storage/identity/test_firm_profile.py::test_once_a_year_the_firm_is_asked_and_one_click_answers
    - tests/storage/notify/test_firm_news.py::test_an_address_refused_for_good_is_told_of
    - tests/journeys/test_firms_api.py::test_mail_that_does_not_arrive_is_shown_to_the_firm
    - tests/storage/notify/test_returned_mail.py::test_what_comes_back_later_is_marked_once
    - tests/browser/test_firms.py::test_a_firm_keeps_its_profile_asks_elsewhere_and_proves_what_it_can
- id: R77
  says: Named contacts are content that can be edited; no person is written into the code.
  priority: 1
  tests:
    - tests/storage/notify/test_contact_points.py::test_an_editor_sets_one_and_everybody_reads_it_at_once
    - tests/storage/notify/test_contact_points.py::test_a_file_read_again_overrules_nothing_that_was_set_or_taken_away
    - tests/browser/test_contacts.py::test_an_editor_changes_a_number_and_everybody_reads_it
- id: R78
  says: News shows when it was updated, and can be subscribed to by e-mail and feed.
  priority: 2
  tests:
    - tests/storage/notify/test_news.py::test_what_is_put_right_is_marked_for_those_who_have_read_it
    - tests/storage/notify/test_news_by_mail.py::test_nothing_is_sent_before_the_address_is_proven_and_nothing_after_it_said_no
    - tests/journeys/test_news_api.py::test_somebody_subscribes_reads_and_ends_it_from_the_mail_program
    - tests/unit/gateway/test_news_feed.py::test_titles_are_in_the_language_asked_for
- id: R79
  says: "Symbols are decoration: headings are real and nothing is said by a symbol alone."
  priority: 2
  tests:
    - tests/unit/gateway/test_prose.py::test_a_screen_reader_says_the_words_and_not_the_emoji
    - tests/browser/test_news.py::test_a_post_is_written_as_it_will_look
- id: R80
  says: Large and unusual files are taken, resumed when interrupted, and scanned.
  priority: 2
  tests:
    - tests/storage/documents/test_uploads.py::test_an_interrupted_upload_goes_on_where_it_stopped
    - tests/storage/documents/test_inspector.py::test_a_pretender_is_rejected_with_the_reason
    - tests/storage/documents/test_surveys.py::test_what_a_survey_holds_is_kept_with_the_document
    - tests/storage/documents/test_viruses.py::test_a_virus_is_found_wherever_it_hides_and_served_to_nobody
    - tests/storage/documents/test_viruses.py::test_what_new_signatures_find_is_withdrawn_from_every_case
- id: R81
  says: A new user is led through a demo case.
  priority: 2
  tests:
    - tests/browser/test_manual.py::test_a_new_person_is_introduced_once_by_keyboard
    - tests/browser/test_practice.py::test_a_newcomer_is_led_through_a_whole_case_on_both_sides
- id: R82
  says: A planned freeze has a banner before and during, also on public pages.
  priority: 1
  tests:
    - tests/storage/cases/test_freezes.py::test_the_public_is_told_when_it_is_announced_and_until_it_ends
    - tests/browser/test_freezes.py::test_one_freeze_in_every_place
    - tests/unit/gateway/test_freeze_banner.py::test_anybody_reads_it_and_how_long_there_is_left
    - tests/unit/gateway/test_freeze_banner.py::test_what_is_not_announced_or_over_has_no_banner
- id: R83
  says: A news post can show the freeze itself, so that dates never differ.
  priority: 2
  tests:
    - tests/browser/test_freezes.py::test_one_freeze_in_every_place
    - tests/storage/notify/test_freeze_news.py::test_a_moved_freeze_is_told_to_those_told_before
- id: R84
  says: Contact points are data by purpose and shown where they belong.
  priority: 1
  tests:
    - tests/storage/notify/test_contact_points.py::test_they_are_shown_in_the_order_of_their_purposes_at_their_utility_alone
    - tests/storage/notify/test_contact_points.py::test_its_number_can_be_changed_but_never_taken_away
    - tests/storage/cases/test_routing.py::test_an_editor_says_how_a_zone_is_reached
    - tests/browser/test_contacts.py::test_an_editor_changes_a_number_and_everybody_reads_it
    - tests/browser/test_firms.py::test_each_utility_has_its_host_its_name_its_colours_and_its_numbers
- id: R85
  says: A user sees and ends sessions, and a changed password or mobile ends the others.
  priority: 2
  tests:
    - tests/storage/identity/test_sessions.py::test_ones_other_sessions_are_listed_and_can_be_ended
    - tests/storage/identity/test_sessions.py::test_logging_out_ends_the_session_everywhere
    - tests/storage/identity/test_security_events.py::test_signing_out_everywhere_ends_every_session
    - tests/storage/identity/test_passwords.py::test_a_changed_password_ends_the_other_sessions_and_is_told
    - tests/storage/identity/test_mobile_change.py::test_codes_go_to_the_new_number_and_the_old_contacts_hear_of_it
    - tests/storage/identity/test_security_events.py::test_a_new_device_is_told_of_and_a_known_one_is_not
- id: R86
  says: A change of status is seen within five seconds, without a nightly batch.
  priority: 1
  tests:
    - tests/journeys/test_live_api.py::test_a_change_is_seen_by_the_firm_and_by_no_other
    - tests/journeys/test_live_api.py::test_logging_out_elsewhere_ends_the_stream_within_seconds
- id: R87
  says: The catalogue shows from when a type is open.
  priority: 2
  tests:
    - tests/storage/cases/test_catalogue.py::test_nothing_is_sent_in_before_the_utility_goes_live
    - tests/storage/cases/test_opening.py::test_the_catalogue_says_from_when
