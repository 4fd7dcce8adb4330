"""`python -m tests.bench.copy_server FOLDER PORT`: a minimal upload and download server.

It is the baseline for file transfer, on the same web stack as the gateway.
"""

from __future__ import annotations

import os
import sys
from pathlib import Path

import uvicorn
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import FileResponse, Response
from starlette.routing import Route

FOLDER = Path(sys.argv[1])


async def take(request: Request) -> Response:
    """Write the body to a file and fsync it before responding, as for an upload part."""
    with (FOLDER / request.path_params["name"]).open("wb") as file:
        async for chunk in request.stream():
            file.write(chunk)
        file.flush()
        os.fsync(file.fileno())
    return Response(status_code=204)


async def give(request: Request) -> Response:
    """Serve the file."""
    return FileResponse(FOLDER / request.path_params["name"])


if __name__ == "__main__":
    routes = [Route("/{name}", take, methods=["PUT"]), Route("/{name}", give, methods=["GET"])]
    uvicorn.run(Starlette(routes=routes), port=int(sys.argv[2]), log_level="warning")
