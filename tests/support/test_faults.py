"""The mutations of `make faults` make exactly the intended changes."""

from __future__ import annotations

from coverage import CoverageData

from tests.faults.kinds import draw, find_in
from tests.faults.reach import find_tests

CODE = """
KEPT = timedelta(days=3)
def close(work, år):
    ensure_open(år)
    if år < 2 and work.late:
        raise Refused
    work.record("closed", at=work.now + KEPT)
    return select(Case).where(own, due).with_for_update()
""".encode()


def test_each_mutation_changes_exactly_one_line() -> None:
    changed = [
        {*fault.put_into(CODE).decode().splitlines()} - {*CODE.decode().splitlines()}
        for fault in find_in("closing.py", CODE)
    ]
    assert sorted(line.strip() for [line] in changed) == [
        "KEPT = (2 * timedelta(days=3))",
        "if (False):",
        "if (år <= 2) and work.late:",
        "if (år > 2) and work.late:",
        "if år < 2 and (True):",
        "pass",
        "pass",
        "return (select(Case).where(own, due))",
        "return select(Case).where((True), due).with_for_update()",
        "return select(Case).where(own, (True)).with_for_update()",
        'work.record("closed", at=(work.now - KEPT))',
    ]


def test_sampling_is_reproducible_and_balanced_across_kinds() -> None:
    faults = list(find_in("closing.py", CODE))
    drawn = draw(faults, seed=7, count=5)
    assert drawn == draw(faults, seed=7, count=5)
    assert len({fault.kind for fault in drawn}) == 5


def test_a_constant_meets_the_tests_that_use_it_in_another_file(tmp_path):
    rules = "KEPT = timedelta(days=3)"
    (tmp_path / "services").mkdir()
    (tmp_path / "services/rules.py").write_text(rules)
    (tmp_path / "services/store.py").write_text("save()\npurge(rules.KEPT)")
    notes = CoverageData(tmp_path / "reach/notes")
    (tmp_path / "reach").mkdir(exist_ok=True)
    for test, file, line in (("", "rules", 1), ("saves", "store", 1), ("purges", "store", 2)):
        notes.set_context(test)
        notes.add_lines({f"services/{file}.py": [line]})
    [fault] = find_in("services/rules.py", rules.encode())
    found = find_tests(tmp_path / "reach", fault, tmp_path)
    assert found == ["tests/architecture/test_periods.py", "purges"]
