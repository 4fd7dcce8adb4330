exempted:
  firm: all your cases
  case: 'case {number}'
