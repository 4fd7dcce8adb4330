"""Building blocks of the JSON API: routers, request bodies, downloads and the OpenAPI document."""
