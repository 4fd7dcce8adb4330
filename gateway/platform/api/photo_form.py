"""OpenAPI schema of an incident photo upload: one request, to suit poor connections."""

from __future__ import annotations

from typing import Any

PHOTO_FORM: dict[str, Any] = {
    "requestBody": {
        "required": True,
        "content": {
            "multipart/form-data": {
                "schema": {
                    "type": "object",
                    "required": ["photo"],
                    "properties": {
                        "photo": {
                            "type": "string",
                            "contentMediaType": "application/octet-stream",
                            "description": "JPEG, PNG or HEIC, at most 15 MiB",
                        },
                        "at": {"type": "string", "format": "date-time"},
                        "lat": {"type": "number"},
                        "lon": {"type": "number"},
                        "accuracy": {
                            "type": "number",
                            "description": "Accuracy of the position, in metres",
                        },
                    },
                }
            }
        },
    }
}
