"""Create one object of each kind for the firm under test, keyed by path parameter."""

from __future__ import annotations

from datetime import timedelta
from functools import partial

from services.chassis import clock
from tests.journeys.cases import sent_in
from tests.journeys.seminars import seminar_plan
from tests.journeys.test_main_job_api import accepted, attach_and_submit, the_letter
from tests.journeys.visitor import Visitor
from tests.proofs.authorization.callers import AWAY, Town
from tests.support.waiting import until

Objects = dict[str, str]


def objects_of(town: Town) -> Objects:
    """Return values for placeholders such as `{case_id}`. Only the firm can see `draft`."""
    admin = town["firm_admin"]
    draft = str(admin.post("/cases", {"type": "RORM"})["case_id"])
    case = str(admin.post("/cases", {"type": "RORM"})["case_id"])
    attach_and_submit(admin, case)
    until(
        lambda: town["caseworker"].request("GET", f"/cases/{case}").status_code == 200,
        what="the case at the utility",
    )
    listed = admin.get(f"/cases/{case}/documents")["items"]
    document = next(each["document_id"] for each in listed if not each["record"])
    until(partial(accepted, admin, document), what="inspection")
    receipt = str(
        until(lambda: the_letter(admin, case, "receipt"), what="the receipt")["document_id"]
    )
    announced = {"filename": "plan.pdf", "size": 10, "kind": "ANNET"}
    upload = str(admin.post(f"/cases/{draft}/uploads", announced)["upload_id"])
    return {
        **town.spare,
        **_of_people(town),
        **_of_integrations(town),
        **_of_the_utility(town),
        **_of_case_handling(town),
        "draft": draft,
        "case_id": case,
        "application": str(sent_in(admin, "MIDL")["case_id"]),
        "document_id": document,
        "letter_id": receipt,
        "upload_id": upload,
        "firm_id": town.firm_id,
        "person_id": town.spare["spare_user"],
        "session_id": town.spare["spare_session"],
        "name": "pipe_map",
        "key": "work",
        "property": "4601-164-123",
        "text_id": "basis-terms",  # cannot be retired, so the requests change nothing
        "text_kind": "reason",
        "message": "case_received",
        "family": "messages",
        "language": "en",
        "delivery_id": "none",
        "id": "cases.none",
        "service": "cases",
        "event_id": "none",
        "restore_id": "none",
        "first_picture": "0",
        "release_id": "none",
        "view_id": "none",
        "passkey_id": "none",
        "party_id": "none",
        "case_type": "RORM",
        "qualification_id": "none",
        "exemption_id": "none",
        "away": AWAY,
        "own_orgnr": str(admin.get("/firm")["orgnr"]),
        "accept": "accept",
        "other_orgnr": str(town["other"].get("/firm")["orgnr"]),
        "other_firm": str(town["other"].get("/firm")["firm_id"]),
        "send": "send",
        "roller": "roller",
        "own_part": "cases",
        "code": "grense",
        "paper_type": "VMAL",
        "applicants_action": "appeal",
        "missing_export": "999",
        "meter": "4141",
        "fact_id": "999999",
        "ta": "ta",
        "kvitter": "kvitter",
        "mangelbrev": "mangelbrev",
        "approve_page": "godkjenn",
        "emergency": "emergency",
        "order_id": "none",
        "address_id": "none",
        "duty_id": "none",
        "kind": "shut_off",
        "item": "trench_photos",
        "cancel": "cancel",
        "line": "leader",
        "begins_on": f"{clock.today():%Y-%m-%d}",
        "severity": "4",
        "override_id": "none",
        "screen_id": "none",
        "swap_id": "none",
        "answer": "withdraw",
    }


def _of_people(town: Town) -> Objects:
    admin = town["firm_admin"]
    key, another = (
        admin.post("/firm/api-keys", {"name": "Reserve", "scopes": ["cases:read"]})
        for _ in range(2)
    )
    address = f"invitert-{key['key_id'][-12:]}@grense.example"
    invited = admin.post("/firm/invitations", {"email": address, "roles": ["reader"]})
    colleague = town["administrator"].post(
        "/operator/staff/invitations", {"email": f"kollega-{address}", "roles": ["editor"]}
    )
    return {
        "key_id": str(key["key_id"]),
        "spare_key_2": str(another["key_id"]),
        "invitation_id": str(invited["invitation_id"]),
        "staff_invitation": str(colleague["invitation_id"]),
    }


def _of_integrations(town: Town) -> Objects:
    """Create keys and webhooks. The webhooks are paused or idle, so that nothing is ever sent."""
    firm, administrator = town["firm_admin"], town["administrator"]
    key = {"name": "Reserve", "scopes": ["fees:read"]}
    webhook = {"name": "Grense", "url": "https://grense.example/", "paused": True}
    idle = {**webhook, "types": ["case.disposed"]}
    for earlier in administrator.get("/webhooks")["items"]:
        if earlier["name"] == "Grense":
            administrator.request("DELETE", f"/webhooks/{earlier['webhook_id']}")
    return {
        "utility_key": str(administrator.post("/operator/api-keys", key)["key_id"]),
        "utility_key_2": str(administrator.post("/operator/api-keys", key)["key_id"]),
        "utility_webhook": str(administrator.post("/webhooks", webhook)["webhook_id"]),
        "webhook_id": str(firm.post("/webhooks", webhook)["webhook_id"]),
        "idle_webhook": str(firm.post("/webhooks", idle)["webhook_id"]),
    }


def _of_the_utility(town: Town) -> Objects:
    town["administrator"].post("/operator/meters", {"number": "4141", "address": "Grensen 1"})
    begins = clock.now() + timedelta(days=200)
    freeze = town["administrator"].post(
        "/operator/freeze-windows",
        {
            "starts_at": begins.isoformat(),
            "ends_at": (begins + timedelta(days=1)).isoformat(),
            "blocks": ["supplements"],
            "reason": {"nb": "Prøve", "nn": "Prøve", "en": "Trial"},
        },
    )
    incident = town["stranger"].post(
        "/emergencies",
        {
            "place": {"text": "Kaien"},
            "description": "Grenseprøve: vann i gata",
            "severity": 4,
            "reporter": {"name": "Ola", "phone": "+4790000077", "role": "other"},
        },
    )
    reference = str(incident["reference"])
    duty = town["duty_officer"]
    until(
        lambda: reference in str(duty.get("/operator/incidents")),
        what="the incident on the list",
    )
    words = {"nb": "Grense"}
    slug = f"grense-{reference.lower()}"
    post = {"slug": slug, "title": words, "lead": words, "body": words}
    town["editor"].post("/operator/news", post)
    page = {"shown_on": f"news:{slug}", "caption": words}
    attachment, picture = f"vedlegg-{slug}", f"bilde-{slug}"
    editor = town["editor"]
    editor.request_json("PUT", f"/operator/public-files/{attachment}/attachment", json=page)
    seen = {**page, "alt": words, "credit": "Ola"}
    editor.request_json("PUT", f"/operator/public-files/{picture}/picture", json=seen)
    zone = slug[-20:]
    town["administrator"].request_json(
        "PUT", f"/operator/zones/{zone}", json={"name": "Grensesonen"}
    )
    notice = duty.post("/operator/public-notices", {"kind": "boil_water", "area": "Grensegata"})
    seminar, another = (_seminar(town["editor"]) for _ in "12")
    issue = town["stranger"].post("/issues", {"text": "Grenseprøve: feil i portalen"})
    return {
        "freeze_id": str(freeze["freeze_id"]),
        "issue": str(issue["reference"]),
        "reference": reference,
        "slug": slug,
        "chapter": "nedetid",
        "shown_on": page["shown_on"],
        "attachment": attachment,
        "picture": picture,
        "zone": zone,
        "notice_id": str(notice["notice_id"]),
        "seminar": seminar,
        "spare_seminar": another,
        "slot": "1",
        "number": "1",
        "remark_id": "none",
    }


def _of_case_handling(town: Town) -> Objects:
    """Create a routing rule (switched off), a unit, two retention rules and an access request."""
    administrator = town["administrator"]
    terms = {"kind": "routing", "name": "Grenseregel", "to_zone": "fordeling"}
    rule = administrator.post("/operator/case-rules", terms)
    member = administrator.get("/operator/units")["staff"][0]["person_id"]
    unit = administrator.post("/operator/units", {"name": rule["rule_id"], "member_ids": [member]})
    requested = town["archivist"].post("/operator/access-requests", {"subject": "Grenseprøve"})
    for case_type in ("GRENSE-A", "GRENSE-B"):
        proposal = {"type": case_type, "years": 100, "basis": "Grenseprøve"}
        retention = administrator.post("/operator/retention-rules", proposal)["items"]
    return {
        "retention_id": str(retention[0]["rule_id"]),
        "retention_id_2": str(retention[1]["rule_id"]),
        "access_request": str(requested["request_id"]),
        "rule_id": str(rule["rule_id"]),
        "unit_id": str(unit["unit_id"]),
        "opinion_id": "none",
        "firm_request_id": "none",
    }


def _seminar(editor: Visitor) -> str:
    """Publish a seminar that is open to everyone and return its slug."""
    planned = editor.post("/operator/seminars", seminar_plan())["slug"]
    return str(editor.post(f"/operator/seminars/{planned}/publish")["slug"])
