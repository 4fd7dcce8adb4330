// The utility’s letter sheet, version 2: version 1, with long words wrapped.
#import "wrapping.typ": wrap-long-words
#show: wrap-long-words
#include "1.typ"
