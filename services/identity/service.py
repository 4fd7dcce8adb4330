"""Entrypoints of the identity service."""

from __future__ import annotations

from services.chassis import housekeeping
from services.chassis.transport import UnitOfWork, expose, listen, pump, sweep
from services.chassis.transport.batches import expose_batch
from services.identity.accounts import reactions as accounts_reactions
from services.identity.accounts import sweeps as accounts_sweeps
from services.identity.accounts.operations import (
    audit_log,
    invitations,
    people,
    privacy,
    staff,
    user_import,
    users,
)
from services.identity.api_keys import operations as api_keys
from services.identity.api_keys import sweeps as api_keys_sweeps
from services.identity.contract.operations.housekeeping import Canary, ListParked, ReplayParked
from services.identity.firms import sweeps as firms_sweeps
from services.identity.firms.operations import (
    firm_import,
    firm_profile,
    firms,
    qualifications,
    registration,
    trades,
)
from services.identity.login import sweeps as login_sweeps
from services.identity.login.operations import (
    ansattporten,
    factors,
    login,
    mobile,
    oidc,
    passwordless,
    passwords,
    send_limits,
    sessions,
    step_up,
)
from services.identity.practice import operations as practice
from services.identity.practice import sweeps as practice_sweeps
from services.identity.secret_links.operations import calendars, screens
from services.identity.utilities import operations as utilities


class IdentityService:
    """The nameko service: identity's RPC operations, periodic tasks and event handlers."""

    name = "identity"
    unit_of_work = UnitOfWork()

    batch = expose_batch()
    canary = expose(housekeeping.canary, Canary, open_to="public")
    list_parked = expose(housekeeping.list_parked, ListParked, open_to="staff")
    replay_parked = expose(housekeeping.replay_parked, ReplayParked, open_to="staff")

    list_trades = expose(trades.list_trades, open_to="public")
    list_utilities = expose(utilities.list_utilities, open_to="public")
    configure_utility = expose(utilities.configure_utility, open_to="system")
    describe_utility = expose(utilities.describe_utility, open_to="staff")
    set_logo = expose(utilities.set_logo, open_to="staff")
    get_logo = expose(utilities.get_logo, open_to="public")
    set_two_factor_policy = expose(utilities.set_two_factor_policy, open_to="staff")
    get_inactivity_times = expose(utilities.get_inactivity_times, open_to="staff")
    set_inactivity_times = expose(utilities.set_inactivity_times, open_to="staff")
    get_remember_policy = expose(utilities.get_remember_policy, open_to="staff")
    set_remember_policy = expose(utilities.set_remember_policy, open_to="staff")
    get_legal_notices = expose(utilities.get_legal_notices, open_to=("public", "firm", "staff"))
    set_legal_notices = expose(utilities.set_legal_notices, open_to="staff")

    find_firms = expose(firms.find_firms, open_to="public")
    name_firm = expose(firms.name_firm, open_to="public")
    look_up_firm = expose(firms.look_up_firm, open_to="public")
    register_firm = expose(registration.register_firm, open_to="public")
    get_registration = expose(registration.get_registration, open_to="public")
    resend_registration_code = expose(registration.resend_registration_code, open_to="public")
    prove_mobile = expose(registration.prove_mobile, open_to="public")
    prove_email = expose(registration.prove_email, open_to="public")

    get_firm = expose(firms.get_firm, open_to=("firm", "staff"))
    get_contact = expose(firms.get_contact, open_to="staff")
    list_firms = expose(firms.list_firms, open_to="staff")
    approve_firm = expose(firms.approve_firm, open_to="staff")
    reject_firm = expose(firms.reject_firm, open_to="staff")
    correct_firm = expose(firms.correct_firm, open_to="staff")
    approve_firm_name = expose(firms.approve_firm_name, open_to="staff")
    refuse_firm_name = expose(firms.refuse_firm_name, open_to="staff")
    approve_firm_professions = expose(firms.approve_firm_professions, open_to="staff")
    refuse_firm_professions = expose(firms.refuse_firm_professions, open_to="staff")
    suspend_firm = expose(firms.suspend_firm, open_to="staff")
    lift_suspension = expose(firms.lift_suspension, open_to="staff")
    merge_firm = expose(firms.merge_firm, open_to="staff")
    get_firm_profile = expose(firm_profile.get_firm_profile, open_to="firm")
    update_firm = expose(firm_profile.update_firm, open_to="firm")
    prove_address = expose(firm_profile.prove_address, open_to="public")
    confirm_firm = expose(firm_profile.confirm_firm, open_to="public")
    list_firm_standings = expose(firm_profile.list_firm_standings, open_to="firm")
    ask_utility = expose(firm_profile.ask_utility, open_to="firm")
    get_applicant = expose(qualifications.get_applicant, open_to="firm", autocommit=True)
    list_qualifications = expose(qualifications.list_qualifications, open_to=("firm", "staff"))
    state_qualification = expose(qualifications.state_qualification, open_to="firm")
    drop_qualification = expose(qualifications.drop_qualification, open_to="firm")
    verify_qualification = expose(qualifications.verify_qualification, open_to="staff")
    refuse_qualification = expose(qualifications.refuse_qualification, open_to="staff")
    import_firm = expose(firms.import_firm, open_to="system")
    import_person = expose(people.import_person, open_to="system")

    list_users = expose(users.list_users, open_to=("firm", "staff"))
    change_user_roles = expose(users.change_user_roles, open_to=("firm", "staff"))
    lock_user = expose(users.lock_user, open_to=("firm", "staff"))
    end_remembered_sessions = expose(users.end_remembered_sessions, open_to=("firm", "staff"))
    unlock_user = expose(users.unlock_user, open_to=("firm", "staff"))
    remove_user = expose(users.remove_user, open_to=("firm", "staff"))
    leave_firm = expose(users.leave_firm, open_to="firm")
    release_phone = expose(users.release_phone, open_to=("firm", "staff"))

    list_staff = expose(staff.list_staff, open_to="staff")
    list_roles_on_day = expose(staff.list_roles_on_day, open_to="staff")
    change_staff_roles = expose(staff.change_staff_roles, open_to="staff")
    lock_staff = expose(staff.lock_staff, open_to="staff")
    unlock_staff = expose(staff.unlock_staff, open_to="staff")
    remove_staff = expose(staff.remove_staff, open_to="staff")
    ask_staff_phone_release = expose(staff.ask_staff_phone_release, open_to="staff")
    list_staff_phone_releases = expose(staff.list_staff_phone_releases, open_to="staff")
    confirm_staff_phone_release = expose(staff.confirm_staff_phone_release, open_to="staff")

    invite_user = expose(invitations.invite_user, open_to=("firm", "staff"))
    invite_staff = expose(invitations.invite_staff, open_to="staff")
    list_invitations = expose(invitations.list_invitations, open_to=("firm", "staff"))
    withdraw_invitation = expose(invitations.withdraw_invitation, open_to=("firm", "staff"))
    resend_invitation = expose(invitations.resend_invitation, open_to=("firm", "staff"))
    import_firms = expose(firm_import.import_firms, open_to="staff")
    import_users = expose(user_import.import_users, open_to="staff")
    export_me = expose(privacy.export_me, open_to=("firm", "staff"))
    erase_me = expose(privacy.erase_me, open_to=("firm", "staff"))
    list_trail = expose(audit_log.list_trail, open_to="staff")

    open_invitation_link = expose(invitations.open_invitation_link, open_to="public")
    accept_invitation = expose(invitations.accept_invitation, open_to=("firm", "staff"))
    begin_joining = expose(invitations.begin_joining, open_to="public")
    resend_joining_code = expose(invitations.resend_joining_code, open_to="public")
    confirm_joining = expose(invitations.confirm_joining, open_to="public")

    get_login_options = expose(login.get_login_options, open_to="public")
    ask_passwordless_challenge = expose(passwordless.ask_passwordless_challenge, open_to="public")
    log_in_with_passkey = expose(passwordless.log_in_with_passkey, open_to="public")
    begin_login = expose(login.begin_login, open_to="public")
    resend_code = expose(login.resend_code, open_to="public")
    complete_factor = expose(login.complete_factor, open_to="public")
    ask_login_passkey = expose(login.ask_login_passkey, open_to="public")
    begin_mobile_enrolment = expose(login.begin_mobile_enrolment, open_to="public")
    confirm_mobile_enrolment = expose(login.confirm_mobile_enrolment, open_to="public")

    open_practice = expose(practice.open_practice, open_to=("firm", "staff"))
    enter_practice = expose(practice.enter_practice, open_to="public")
    count_practices = expose(practice.count_practices, open_to="staff")
    end_practices = expose(practice.end_practices, open_to="staff")

    ask_password_reset = expose(passwords.ask_password_reset, open_to="public")
    reset_password = expose(passwords.reset_password, open_to="public")
    claim_resident_message = expose(
        send_limits.claim_resident_message, open_to=("public", "firm", "staff")
    )

    get_staff_login = expose(oidc.get_staff_login, open_to="public")
    begin_provider_login = expose(oidc.begin_provider_login, open_to="public")
    complete_provider_login = expose(oidc.complete_provider_login, open_to="public")

    begin_ansattporten_login = expose(ansattporten.begin_ansattporten_login, open_to="public")
    complete_ansattporten_login = expose(ansattporten.complete_ansattporten_login, open_to="public")
    get_ansattporten_logout = expose(ansattporten.get_ansattporten_logout, open_to="public")
    begin_ansattporten_link = expose(ansattporten.begin_ansattporten_link, open_to="firm")
    complete_ansattporten_link = expose(ansattporten.complete_ansattporten_link, open_to="firm")
    unlink_ansattporten = expose(ansattporten.unlink_ansattporten, open_to="firm")

    check_session = expose(sessions.check_session, open_to="public")
    end_session = expose(sessions.end_session, open_to=("firm", "staff"))
    list_sessions = expose(sessions.list_sessions, open_to=("firm", "staff"))
    end_every_session = expose(sessions.end_every_session, open_to=("firm", "staff"))
    list_security_events = expose(sessions.list_security_events, open_to=("firm", "staff"))
    act_for = expose(sessions.act_for, open_to=("firm", "staff"))
    create_api_key = expose(api_keys.create_api_key, open_to="firm")
    list_api_keys = expose(api_keys.list_api_keys, open_to="firm")
    revoke_api_key = expose(api_keys.revoke_api_key, open_to="firm")
    create_utility_key = expose(api_keys.create_utility_key, open_to="staff")
    list_utility_keys = expose(api_keys.list_utility_keys, open_to="staff")
    revoke_utility_key = expose(api_keys.revoke_utility_key, open_to="staff")
    check_api_key = expose(api_keys.check_api_key, open_to="public")

    make_calendar_address = expose(calendars.make_calendar_address, open_to=("firm", "staff"))
    list_calendar_addresses = expose(calendars.list_calendar_addresses, open_to=("firm", "staff"))
    drop_calendar_address = expose(calendars.drop_calendar_address, open_to=("firm", "staff"))
    check_calendar_address = expose(calendars.check_calendar_address, open_to="public")

    make_screen = expose(screens.make_screen, open_to="staff")
    list_screens = expose(screens.list_screens, open_to="staff")
    end_screen = expose(screens.end_screen, open_to="staff")
    check_screen = expose(screens.check_screen, open_to="public")

    get_me = expose(people.get_me, open_to=("firm", "staff"))
    update_me = expose(people.update_me, open_to=("firm", "staff"))
    end_introduction = expose(people.end_introduction, open_to=("firm", "staff"))

    send_step_up_code = expose(step_up.send_step_up_code, open_to=("firm", "staff"))
    ask_step_up_passkey = expose(step_up.ask_step_up_passkey, open_to=("firm", "staff"))
    step_up = expose(step_up.step_up, open_to=("firm", "staff"))
    get_factors = expose(factors.get_factors, open_to=("firm", "staff"))
    begin_totp = expose(factors.begin_totp, open_to=("firm", "staff"))
    confirm_totp = expose(factors.confirm_totp, open_to=("firm", "staff"))
    remove_totp = expose(factors.remove_totp, open_to=("firm", "staff"))
    list_passkeys = expose(factors.list_passkeys, open_to=("firm", "staff"))
    begin_passkey = expose(factors.begin_passkey, open_to=("firm", "staff"))
    add_passkey = expose(factors.add_passkey, open_to=("firm", "staff"))
    rename_passkey = expose(factors.rename_passkey, open_to=("firm", "staff"))
    remove_passkey = expose(factors.remove_passkey, open_to=("firm", "staff"))
    make_recovery_codes = expose(factors.make_recovery_codes, open_to=("firm", "staff"))
    change_password = expose(passwords.change_password, open_to=("firm", "staff"))
    begin_mobile_change = expose(mobile.begin_mobile_change, open_to=("firm", "staff"))
    confirm_mobile_change = expose(mobile.confirm_mobile_change, open_to=("firm", "staff"))

    send_reset_links = sweep(login_sweeps.send_reset_links, every=10)
    expire_sessions = sweep(login_sweeps.expire_sessions, every=15)
    recheck_provider_accounts = pump(login_sweeps.recheck_provider_accounts, every=10)
    warn_of_expiring_keys = sweep(api_keys_sweeps.warn_of_expiring_keys, every=600)
    erase_due = sweep(accounts_sweeps.erase_due, every=60)
    deactivate_inactive = sweep(accounts_sweeps.deactivate_inactive, every=3600)
    look_up_waiting = pump(firms_sweeps.look_up_waiting, every=5)
    remind_firms = sweep(firms_sweeps.remind_firms, every=600)
    end_yesterdays_practices = sweep(practice_sweeps.end_yesterdays_practices, every=600)
    erase_ended_practices = sweep(practice_sweeps.erase_ended_practices, every=60)
    remind_of_qualifications = sweep(firms_sweeps.remind_of_qualifications, every=600)

    on_address_bounced = listen(accounts_reactions.on_address_bounced)
    on_contact_point_changed = listen(accounts_reactions.on_contact_point_changed)
