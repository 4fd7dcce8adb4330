"""Two stray quotation marks must not turn several rows of a CSV file into one."""

from __future__ import annotations

import pytest

from services.chassis.tables import NoTable
from services.chassis.tables.delimited import csv_rows


def test_a_cell_that_holds_whole_rows_is_refused():
    with pytest.raises(NoTable):
        list(csv_rows('1;Lia 1;"Gamlehuset\n2;Lia 2;\n3;Lia 3;3/4"\n', ";"))


def test_a_cell_may_have_several_lines_and_separators():
    [(_, cells)] = csv_rows('1;Lia 1;"Kjeller; bak døra\nRing; først"\n', ";")
    assert len(cells) == 3
