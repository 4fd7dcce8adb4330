"""Page previews, merged case PDFs, and survey checks and maps.

May import `files`, `journal`, `letters`, `inspection`, `surveys` and the service's shared packages.
"""
