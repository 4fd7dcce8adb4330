"""RPC operations for firm self-registration: verify mobile and email, then await approval."""

from __future__ import annotations

from services.chassis import ids
from services.chassis.db.work import Work
from services.chassis.keyed_hash import same
from services.chassis.messages import Nothing
from services.chassis.norway import mask_phone
from services.chassis.seal import seal
from services.chassis.settings import settings
from services.identity.catalogue.common_passwords import is_common
from services.identity.catalogue.trades import ensure_professions, offered
from services.identity.contract.errors import LinkExpired
from services.identity.contract.events.secrets import LinkIssued
from services.identity.contract.operations.registration import (
    GetRegistration,
    ProveEmail,
    ProveMobile,
    RegisterFirm,
    ResendRegistrationCode,
)
from services.identity.contract.types.enums import FirmStatus
from services.identity.contract.types.firms import FirmDetails
from services.identity.contract.types.registration import RegistrationReceipt
from services.identity.firms.firm_record import (
    FirmRecord,
    copy_registry_data,
    ensure_may_register,
    profile_of,
    registered_name,
)
from services.identity.firms.rules import ensure_firm_name, ensure_not_private_person
from services.identity.login.phone_code import PhoneCode
from services.identity.login.rules.passwords import validate_password
from services.identity.model.people import Person, Registration
from services.identity.people.rules.lifetimes import REGISTRATION
from services.identity.people.views import warnings_of
from services.identity.store import (
    enhetsregisteret,
    firms,
    hashing,
    people,
    registrations,
    sends,
    users,
    utilities,
)


def register_firm(request: RegisterFirm, work: Work) -> RegistrationReceipt:
    """Store a pending firm registration for one day and send an SMS code and an email link.

    The response does not reveal whether the address has an account, and an existing account's
    password and mobile are never replaced. If a firm has several pending registrations, the first
    to verify both mobile and email wins.
    """
    utility = utilities.get(work.session, request.utility)
    orgnr = request.orgnr
    ensure_not_private_person(orgnr)
    ensure_professions(request.professions, offered(utility.professions))
    ensure_may_register(work, orgnr, request.utility)
    ensure_firm_name(request.firm.name, registered_name(work, orgnr), "firm.name")
    admin = request.admin
    validate_password(admin.password, personal=(admin.name, admin.email), common=is_common)
    password = hashing.hash_password(admin.password)
    sends.claim_before_password(work, request.caller.address)
    token = ids.secret()
    registration = _create(request, work, orgnr, password, token)
    if registration.mobile:
        _code(work, registration).send()
    else:
        registration.mobile_proven_at = work.now
    _send_link(work, registration, token, request.firm.name)
    return _receipt(registration, "registering")


def get_registration(request: GetRegistration, work: Work) -> RegistrationReceipt:
    registration = registrations.get(work.session, request.registration_id, work.now)
    status: FirmStatus = "registering"
    if registration.done_at is not None:
        status = _status(work, registration)
    return _receipt(registration, status)


def resend_registration_code(request: ResendRegistrationCode, work: Work) -> Nothing:
    """Replace the registration's SMS code or email link. Failed attempts are not reset.

    Sends nothing if that channel is already verified. Raises RegistrationNotFound, TooManySends.
    """
    registration = registrations.lock(work.session, request.registration_id, work.now)
    if request.proves == "email":
        if registration.email_proven_at is None:
            sends.claim_before_password(work, request.caller.address)
            token = ids.secret()
            registration.link_hash = registrations.link_hash(registration.registration_id, token)
            _send_link(work, registration, token, registration.firm["name"])
    elif registration.mobile_proven_at is None:
        code = _code(work, registration)
        code.ensure_resend_is_due()
        sends.claim_before_password(work, request.caller.address)
        code.send()
    return Nothing()


def prove_mobile(request: ProveMobile, work: Work) -> RegistrationReceipt:
    """Verify the registration's mobile number with the single-use SMS code.

    Raises RegistrationNotFound, WrongCode, CodeExpired, TooManyTries, FirmKnown.
    """
    registration = registrations.lock(work.session, request.registration_id, work.now)
    if registration.mobile_proven_at is None:
        _code(work, registration).check(request.code)
        registration.mobile_proven_at = work.now
    # Any earlier, the warning would tell an anonymous client whose number it is.
    shared = users.mobile_in_use(work.session, registration.mobile, but=registration.person_id)
    return _receipt(registration, _finish_if_proven(work, registration), mobile_shared=shared)


def prove_email(request: ProveEmail, work: Work) -> RegistrationReceipt:
    """Verify the registration's email address with the link token. Idempotent.

    Raises RegistrationNotFound, LinkExpired, FirmKnown.
    """
    registration = registrations.lock(work.session, request.registration_id, work.now)
    given = registrations.link_hash(registration.registration_id, request.token)
    if not same(registration.link_hash, given):
        raise LinkExpired
    registration.email_proven_at = registration.email_proven_at or work.now
    return _receipt(registration, _finish_if_proven(work, registration))


def _create(
    request: RegisterFirm, work: Work, orgnr: str, password: str, token: str
) -> Registration:
    admin, registration_id = request.admin, ids.new_id()
    account = people.find_by_email(work.session, admin.email)
    registration = Registration(
        registration_id=registration_id,
        utility=request.utility,
        orgnr=orgnr,
        firm=request.firm.model_dump(mode="json"),
        professions=sorted(set(request.professions)),
        person_id=account.person_id if account else ids.new_id(),
        name=admin.name,
        email=admin.email,
        mobile=(settings().has_sms and admin.mobile) or "",
        password=password,
        language=admin.language,
        link_hash=registrations.link_hash(registration_id, token),
        created_at=work.now,
        expires_at=work.now + REGISTRATION,
    )
    work.session.add(registration)
    return registration


def _code(work: Work, registration: Registration) -> PhoneCode:
    """Return the SMS challenge for the registration's mobile number."""
    return PhoneCode(
        work=work,
        purpose="registration",
        bound_to=registration.registration_id,
        counts_against=f"registration:{registration.registration_id}",
        person_id=registration.person_id,
        mobile=registration.mobile,
        language=registration.language,
        utility=registration.utility,
        cause="stranger",
    )


def _send_link(work: Work, registration: Registration, token: str, firm_name: str) -> None:
    sends.claim_mail(work, registration.email, "stranger")
    link = LinkIssued(
        person_id=registration.person_id,
        purpose="registration",
        portal="contractor",
        email=registration.email,
        path=f"/registrer/{registration.registration_id}/epost?token={{token}}",
        sealed_token=seal(token),
        expires_at=registration.expires_at,
        language=registration.language,
        firm_name=firm_name,
    )
    work.emit(link, utility=registration.utility)


def _finish_if_proven(work: Work, registration: Registration) -> FirmStatus:
    """Queue the firm for approval once both mobile and email are verified; return its status.

    Raises FirmKnown if another registration of the firm completed first.
    """
    if registration.done_at is not None:
        return _status(work, registration)
    if registration.mobile_proven_at is None or registration.email_proven_at is None:
        return "registering"
    firm = firms.lock_by_orgnr(work.session, registration.orgnr)
    answer = enhetsregisteret.last_answers(work.session, [firm.orgnr]).get(firm.orgnr)
    if answer:
        copy_registry_data(work, firm, answer)
    described = FirmDetails.model_validate(registration.firm)
    profile = profile_of(described, described.emails, registration.professions)
    # Use the målform from Enhetsregisteret if known, otherwise the administrator's language.
    profile["language"] = answer.language if answer and answer.found else registration.language
    profile["language_chosen"] = False
    person_id = _administrator(work, registration).person_id
    record = FirmRecord.apply_for_approval(work, firm, registration.utility, person_id, profile)
    registration.done_at, registration.password = work.now, ""
    return record.known.status


def _administrator(work: Work, registration: Registration) -> Person:
    """Find or create the account for the verified address.

    Existing credentials are never overwritten.
    """
    return people.find_by_email(work.session, registration.email) or people.create(
        work.session,
        work.now,
        person_id=registration.person_id,
        name=registration.name,
        email=registration.email,
        mobile=registration.mobile or None,
        password=registration.password,
        language=registration.language,
    )


def _status(work: Work, registration: Registration) -> FirmStatus:
    return firms.status_of(work.session, registration.orgnr, registration.utility) or "waiting"


def _receipt(
    registration: Registration, firm_status: FirmStatus, *, mobile_shared: bool = False
) -> RegistrationReceipt:
    """Build the response with a registration's progress and warnings."""
    return RegistrationReceipt(
        registration_id=registration.registration_id,
        mobile_proven=registration.mobile_proven_at is not None,
        email_proven=registration.email_proven_at is not None,
        hint=mask_phone(registration.mobile) if registration.mobile else "",
        firm_status=firm_status,
        warnings=warnings_of(registration.email, mobile_shared=mobile_shared),
    )
