# The answers that a delivered survey is compared with, by role; fields that a form lacks are skipped. This file
# is not part of a case type's version, so it applies to every version, and to a utility's own types.

# A repeating group with one row for each pipe, and its columns.
pipe_rows: {field: pipes, service: service, dimension: dimension, material: material}

# The short form: the services, the dimension of the largest pipe, and one material.
pipe_summary: {service: pipe_services, dimension: pipe_dimension, material: pipe_material}

# The drawn route. No form asks for the connection point, so it is taken to be at an end of the route.
route: route

# A form with this field describes a main, which may have service connections along its length.
main: hydrants

# In metres. A route is drawn by hand on a map, so these are far above the accuracy of a survey.
route_tolerance_m: 3
connection_tolerance_m: 2

# The field in which a later case says what it changes, and the aspects that each choice replaces.
revision:
  field: changed_parts
  choices:
    route: [route]
    dimension: [dimension, material]
    connection: [connection]
