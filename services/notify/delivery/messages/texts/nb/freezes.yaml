exempted:
  firm: alle sakene deres
  case: 'sak {number}'
