"""The message that is printed when the portal is ready: addresses, and what to try first."""

from deploy.local.demo.world import read_world
from deploy.local.paths import COMMAND
from deploy.local.processes import PROCESSES, Process
from deploy.local.settings import Instance

SET_UP = "make set-up ARGS=--help" if COMMAND == "make" else f"{COMMAND} set-up --help"
FULL_DEMO = (
    "montor@rorlegger.example (contractors): answer a deficiency letter",
    "saksbehandler@vann.example (operators): take a new case from the queue",
    "sone@vann.example (operators): see this week's orders",
)
SMALL_DEMO = (
    "montor@rorlegger.example (contractors): submit a case",
    "saksbehandler@vann.example (operators): take it and propose a decision",
    "godkjenner@vann.example (operators): approve the decision",
)


def ready_block(instance: Instance, started: tuple[Process, ...], seconds: float) -> str:
    """Return the message; with only some processes started, it names their settings file."""
    if len(started) < len(PROCESSES):
        names = ", ".join(process.name for process in started if not process.task)
        return (
            f"Ready in {seconds:.0f} s: {names or 'only the servers'}.\n"
            f"Every process's environment: {instance.data.environment}"
        )
    paragraphs = [
        f"Entreprenørportalen is ready ({seconds:.0f} s).\n"
        f"  contractors   {instance.public_url}\n"
        f"  operators     {instance.operator_url}\n"
        f"  phones, mail  {instance.sandbox_url}\n"
        f"  data          {instance.data.root}"
    ]
    if instance.data.demo_accounts.exists():
        paragraphs.append(_first_steps(instance))
    elif not instance.data.seeded.exists():
        paragraphs.append(f"There is no demo data. To create a utility, see `{SET_UP}`.")
    return "\n\n".join([*paragraphs, "Ctrl-C stops everything."])


def _first_steps(instance: Instance) -> str:
    steps = FULL_DEMO if instance.data.history_end.exists() else SMALL_DEMO
    lines = [
        "Try first:",
        *(f"  {number}. {step}" for number, step in enumerate(steps, start=1)),
        f"Password: {read_world()['password']}. The SMS code appears at {instance.sandbox_url}.",
        f"All accounts: {instance.data.demo_accounts}",
    ]
    return "\n".join(lines)
