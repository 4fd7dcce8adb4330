# Additional survey requirements, keyed by case type code.
#
# objects: kinds from ../surveys/objects.yaml, each of which must occur at least once.
# metres: maximum distance of a point from the case's properties. It is generous because a property is located by a
# single point and a water main can be long.
any:   {objects: [], metres: 1000}
HOVED: {objects: [kum, ledning], metres: 5000}
RORM:  {objects: [ledning], metres: 1000}
SAN:   {objects: [ledning], metres: 1000}
UTSL:  {objects: [ledning], metres: 2000}
