exempted:
  firm: alle sakene dykkar
  case: 'sak {number}'
