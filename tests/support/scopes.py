"""The scope that an API key needs for each route that accepts keys."""

from fastapi import FastAPI

from gateway.platform.session.access import access_of
from gateway.routes import add_routes

_app = FastAPI(openapi_url=None)
add_routes(_app)
_RULES = {
    f"{method} {route.path}": access
    for route in _app.routes
    if route.path.startswith("/api/")
    for method in route.methods
    for access in access_of(route.dependant)
}
SCOPE_OF = {name: rule.firm_scope for name, rule in _RULES.items() if rule.firm_scope}
UTILITY_SCOPE_OF = {name: rule.utility_scope for name, rule in _RULES.items() if rule.utility_scope}
