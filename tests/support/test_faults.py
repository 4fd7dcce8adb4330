"""The mutations of `make faults` make exactly the intended changes."""

from __future__ import annotations

from tests.faults.kinds import draw, find_in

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
