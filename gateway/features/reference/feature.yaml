chapters:
  - {slug: egne-programmer, portal: contractor, group: programs, position: 10}
  - {slug: egne-systemer, portal: operator, group: running, position: 100}
help:
  contractor:
    /utviklere: egne-programmer
    /utviklere/stil: egne-programmer
    /utviklere/operasjoner/{group}: egne-programmer
    /utviklere/typer/{schema}: egne-programmer
    /utviklere/feil: egne-programmer
    /utviklere/feil/{code}: egne-programmer
  operator:
    /utviklere: egne-systemer
    /utviklere/stil: egne-systemer
    /utviklere/operasjoner/{group}: egne-systemer
    /utviklere/typer/{schema}: egne-systemer
    /utviklere/feil: egne-systemer
    /utviklere/feil/{code}: egne-systemer
