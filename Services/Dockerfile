# One image with all programs; the command chooses one. In the project's root:
#   docker build -f Services/Dockerfile -t caramelo .
#   docker run caramelo pricing
# Pin the bases by digest: --build-arg SWIFT_IMAGE=swift:6.3-bookworm@sha256:… --build-arg DEBIAN_IMAGE=…
ARG SWIFT_IMAGE=swift:6.3-bookworm
ARG DEBIAN_IMAGE=debian:bookworm-slim

# checkov:skip=CKV_DOCKER_7:the arguments' defaults have tags
FROM ${SWIFT_IMAGE} AS build
RUN apt-get update \
    && apt-get install -y --no-install-recommends \
        libcurl4-openssl-dev libexpat1-dev libhiredis-dev libminizip-dev libpq-dev librabbitmq-dev \
        libssl-dev patchelf pkg-config zlib1g-dev \
    && rm -rf /var/lib/apt/lists/*
WORKDIR /source
COPY . .
RUN --mount=type=cache,target=/source/.build,sharing=locked \
    Shared/Packaging/compile && Shared/Packaging/stage .build/release /stage

# ./dev release replaces this stage with the programs that it has compiled, so that Swift's image is not needed.
FROM scratch AS stage
COPY --from=build /stage/ /

FROM ${DEBIAN_IMAGE}
# Since Debian 13, older names of time zones are in a separate package.
RUN apt-get update \
    && apt-get install -y --no-install-recommends \
        ca-certificates jq libcurl4 libexpat1 libminizip1 libpq5 librabbitmq4 libssl3 tzdata zlib1g \
    && { [ -e /usr/share/zoneinfo/Asia/Calcutta ] || apt-get install -y --no-install-recommends tzdata-legacy; } \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt /var/cache/debconf /var/log/*
COPY --from=stage /lib/ /usr/local/lib/
COPY --from=stage /bin/ /usr/local/bin/
COPY --from=stage /copyright /usr/share/doc/caramelo/
ARG VERSION=2.1.0
RUN --mount=type=bind,from=stage,target=/stage \
    mkdir /usr/share/caramelo && sh /stage/sbom "$VERSION" /stage > /usr/share/caramelo/sbom.cdx.json
ARG REVISION=unknown
ARG CREATED=unknown
ARG DEBIAN_IMAGE
LABEL org.opencontainers.image.title="Caramelo" \
      org.opencontainers.image.description="Flight bookings by message: services and a client" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}" \
      org.opencontainers.image.created="${CREATED}" \
      org.opencontainers.image.base.name="${DEBIAN_IMAGE}"
ENV HTTP_HOST=0.0.0.0 HTTP_PORT=8080
EXPOSE 8080
USER 10001:10001
# Healthy if the service consumes its queues. The image has no curl, so bash sends the HTTP request.
HEALTHCHECK --interval=5s --timeout=5s --start-period=5m --retries=3 \
    CMD ["bash", "-c", "exec 3<>\"/dev/tcp/127.0.0.1/$HTTP_PORT\" && printf 'GET /readyz HTTP/1.0\\r\\n\\r\\n' >&3 && read -r _ status _ <&3 && [[ $status == 200 ]]"]
CMD ["bookings", "--help"]
