"""A merged PDF retains the tags and languages of its parts."""

from __future__ import annotations

import pikepdf

from services.documents.inspection.structure import Structure


def test_a_part_is_tagged_anew_only_if_its_roles_conflict() -> None:
    whole = pikepdf.new()
    structure, sources = Structure(whole), []
    for role, language in (("H1", ""), ("H1", "/Lang(en)"), ("Note", "")):
        sources.append(source := pikepdf.new())
        tree = f"<</K<</S/Tittel{language}>>/RoleMap<</Tittel/{role}>>>>"
        source.Root.StructTreeRoot, source.Root.Lang = pikepdf.Object.parse(tree.encode()), "nb"
        source.Root.StructTreeRoot.ParentTree = pikepdf.NumberTree.new(source).obj
        structure.add(source, [whole.add_blank_page()], "Vedlegg")
    structure.finish()

    tags = [(each.S, each.get("/Lang")) for each in whole.Root.StructTreeRoot.K.as_list()]
    assert tags == [("/Tittel", "nb"), ("/Tittel", "en"), ("/Figure", None)]
