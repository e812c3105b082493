# The production images: `webhook`, and `controllers`, which contains all controllers.
# The target `emulator` is for trying Freehold without a Snowflake account (docs/start/demo.md).
#
#   docker build --target webhook --tag REGISTRY/freehold/webhook:VERSION .
#   docker build --target controllers --tag REGISTRY/freehold/controllers:VERSION .
#
# The same commit on the same base gives the same image: see docs/operate/upgrade.md.

# Build and run on the same base, because a virtual environment is tied to its interpreter.
ARG BASE=docker.io/library/python:3.13-slim

FROM ${BASE} AS build
# Optional custom CA bundle and package index. Each stage must declare these arguments again.
ARG SSL_CERT_FILE
ARG PIP_INDEX_URL
# Every download, including build tools, has a hash in the lock file.
ENV UV_CONSTRAINT=requirements.lock \
    UV_BUILD_CONSTRAINT=requirements.lock \
    UV_LINK_MODE=copy \
    UV_NO_CACHE=1 \
    UV_NO_INSTALLER_METADATA=1 \
    UV_PYTHON_DOWNLOADS=never \
    UV_SYSTEM_CERTS=1 \
    PYTHONDONTWRITEBYTECODE=1 \
    VIRTUAL_ENV=/opt/freehold
WORKDIR /build
COPY requirements.lock ./
RUN sed -n '/^uv==/,/[^\\]$/p' requirements.lock > uv.lock \
    && python3 -m venv /opt/uv \
    && /opt/uv/bin/pip install --no-cache-dir --require-hashes --requirement uv.lock \
    && /opt/uv/bin/uv venv /opt/freehold
ENV PATH=/opt/uv/bin:$PATH
# Compile in a single process and without timestamps, so that the bytecode is reproducible.
ENV COMPILE="/opt/freehold/bin/python -m compileall -q --invalidation-mode unchecked-hash"
COPY shared/requirements.in shared/

# Dependencies (/opt/freehold) and Freehold (/ours) are separate layers, so most upgrades pull only the small one.
FROM build AS build-webhook
ARG SSL_CERT_FILE
ARG UV_DEFAULT_INDEX
COPY webhook/requirements.in webhook/
RUN uv pip install --requirement webhook/requirements.in && $COMPILE /opt/freehold/lib
COPY . .
RUN python3 release/image.py webhook part && sh release/install.sh ./part freehold

FROM build AS build-controllers
ARG SSL_CERT_FILE
ARG UV_DEFAULT_INDEX
COPY controllers/requirements.in controllers/
RUN uv pip install --requirement controllers/requirements.in && $COMPILE /opt/freehold/lib
COPY . .
RUN python3 release/image.py controllers part && sh release/install.sh ./part freehold

# .dockerignore excludes all of the devstack except the emulator, so the `devstack` command is removed.
FROM build AS build-emulator
ARG SSL_CERT_FILE
ARG UV_DEFAULT_INDEX
COPY devstack/pyproject.toml devstack/
RUN uv pip install --requirement devstack/pyproject.toml && $COMPILE /opt/freehold/lib
COPY . .
RUN sh release/install.sh ./devstack freehold-devstack && rm /ours/bin/devstack

FROM ${BASE} AS run
LABEL org.opencontainers.image.title=Freehold org.opencontainers.image.licenses=Apache-2.0
ENV PATH=/opt/freehold/bin:$PATH \
    PYTHONDONTWRITEBYTECODE=1 \
    PYTHONUNBUFFERED=1
USER 65532:65532

FROM run AS emulator
LABEL org.opencontainers.image.description="Snowflake emulator. Not for production."
COPY --from=build-emulator /opt/freehold /opt/freehold
COPY --from=build-emulator /ours /opt/freehold
ENTRYPOINT ["snowflake-emulator"]

FROM run AS webhook
COPY --from=build-webhook /opt/freehold /opt/freehold
COPY --from=build-webhook /ours /opt/freehold
ENTRYPOINT ["freehold-webhook"]

# One image for all controllers. The command selects one: freehold-account, freehold-schema or freehold-postgres.
FROM run AS controllers
COPY --from=build-controllers /opt/freehold /opt/freehold
COPY --from=build-controllers /ours /opt/freehold
CMD ["freehold-account", "--help"]
