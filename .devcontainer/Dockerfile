# Debian with the project's Python and Node.js, for development and for the GitHub workflow.
# The make targets install the servers and other packages when they first need them.
ARG NODE=node:26.8.2-bookworm-slim
ARG PYTHON=python:3.15.1-slim-bookworm

FROM ${NODE} AS node

FROM ${PYTHON}
COPY --from=node /usr/local /usr/local
RUN apt-get update \
    && apt-get install -y --no-install-recommends build-essential curl git libatomic1 procps \
    && git config --system --add safe.directory '*'
