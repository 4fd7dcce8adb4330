"""Every check, in the order of the report."""

from deploy.doctor.check import Check
from deploy.local.processes import PROCESSES

SERVICES = ("identity", "cases", "documents", "notify")
BROKER_CLIENTS = tuple(process.name for process in PROCESSES if process.broker)

CHECKS: tuple[Check, ...] = (
    # Servers
    Check("database", "database:check_database", SERVICES),
    Check("broker", "broker:check_broker", BROKER_CLIENTS),
    Check("store", "store:check_store", ("gateway", "documents", "documents-inspector", "backup")),
    Check("fallback", "fallback:check_fallback", ("gateway",)),
    Check("scanner", "scanner:check_scanner", ("documents-inspector",)),
    Check("confinement", "confinement:check_confinement", ("documents-inspector",)),
    # Mail
    Check("smtp", "mail:check_smtp", ("notify",)),
    Check("imap", "mail:check_imap", ("notify",)),
    # Login and registers
    Check("login", "login:check_login", ("identity",)),
    Check("ansattporten", "ansattporten:check_ansattporten", ("identity",)),
    Check("firm_register", "registers:check_firm_register", ("identity",)),
    Check("addresses", "registers:check_addresses", ("gateway",)),
    # Telephone
    Check("twilio", "telephone:check_twilio", ("notify",)),
    Check("vonage", "telephone:check_vonage", ("notify",)),
    Check("sveve", "telephone:check_sveve", ("notify",)),
    Check("test_sms", "telephone_trial:check_sms", ("notify",), needs_phone=True),
    Check("test_call", "telephone_trial:check_call", ("notify",), needs_phone=True),
)
