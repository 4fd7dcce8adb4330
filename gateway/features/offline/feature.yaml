chapters:
  - {slug: pa-telefonen, portal: contractor, group: work, position: 40}
