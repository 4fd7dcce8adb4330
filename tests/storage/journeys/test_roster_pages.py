"""Duty officers view the roster, swap shifts and add substitutes."""

from tests.journeys.cases import in_days

BACKUP = ("bakvakt@vann.example", "+4799900002")
SUBSTITUTE = "form[action='/vaktplan/vikar']"


def test_colleague_accepts_a_shift_swap(new_tab):
    officer = new_tab("duty", "/hendelser")
    assert "Dagfinn Døgnvakt" in officer.text("dl[aria-label='Vakt nå']")
    assert "Neste: Vigdis Vakt" in officer.open("/").text(".watch")
    officer.follow(within=".watch")
    officer.submit("", {"colleague": "Birgit Bakvakt"}, "form[action='/vaktplan/bytte']")
    assert "Du har spurt Birgit Bakvakt" in officer.text()

    colleague = new_tab(BACKUP, "/vaktplan", "operator").press("Ja, jeg tar den")
    assert "Birgit Bakvakt" in colleague.texts("section[aria-labelledby=first] li")[1]
    problems = colleague.text(".note:-soup-contains('Dette må ordnes')")
    assert "Birgit Bakvakt har to vakter samtidig" in problems


def test_substitute_is_added_and_an_invalid_time_is_rejected(new_tab):
    officer, day = new_tab("duty", "/vaktplan").look("details.more > *"), in_days(40)
    shift = {"override_line": "leader", "starts_at": f"{day}T12:00", "ends_at": f"{day}T11:00"}
    assert "slutten må komme etter starten" in officer.submit("", shift, SUBSTITUTE).text(
        ".summary"
    )
    assert officer.value("override_line", SUBSTITUTE) == "leader"
    assert officer.submit("", {"ends_at": f"{day}T20:00"}, SUBSTITUTE).all("#leader")
    remove = "li:-soup-contains('Vaktleder') form button"
    assert not officer.press(within=remove).all(remove)


def test_critical_incidents_must_be_called(new_tab):
    officer = new_tab("duty", "/vaktplan/varsling").look("details.more > *")
    officer.submit("", {"minutes-0": "3", "calls-0": "no"}, "#plan-1")
    assert "Ved kritiske hendelser må vi alltid ringe" in officer.text(".summary")
    assert officer.value("minutes-0", "#plan-1") == "3"


def test_saving_and_removing_a_rotation_ask_first(new_tab):
    officer, form = new_tab("duty", "/vaktplan"), "form[action='/vaktplan/turnus']"
    officer.one("#p-0 option:-soup-contains(Birgit)")["selected"] = ""
    officer.submit("", {"line": "first", "begins_on": str(in_days(300))}, form)
    assert "Birgit Bakvakt får vakt fra" in officer.text(f"details[open] {form}")
    assert "Dagfinn Døgnvakt mister alle vaktene" in officer.text(form)
    officer.submit("", {"confirmed": True}, form)

    remove = f"form[action$=fjern]:has([name=begins_on][value='{in_days(300)}'])"
    officer.press(within=remove)
    assert "Birgit Bakvakt mister alle vaktene" in officer.text(
        f"details[open] details[open] {remove}"
    )
    assert not officer.submit("", {"confirmed": True}, remove).all(remove)
