# An image of the Linux package: see docs/operate/IMAGE.md. The build context is a folder with the package's archive.
# The linux-arm64 package has no Java, so on Arm the base must have it.
ARG BASE=docker.io/library/eclipse-temurin:25-jre-noble
FROM $BASE
ARG VERSION=0.6.0-SNAPSHOT
ARG TARGETARCH
LABEL org.opencontainers.image.title=Mallard org.opencontainers.image.version=$VERSION
# Java decodes arguments and file names by the locale.
ENV LANG=C.UTF-8
RUN --mount=type=bind,target=/build \
    case "$TARGETARCH" in amd64) platform=x64 ;; *) platform=$TARGETARCH ;; esac \
    && mkdir /opt/mallard \
    && tar -xzf "/build/mallard-$VERSION-linux-$platform.tar.gz" -C /opt/mallard --strip-components 1 --no-same-owner \
    && /opt/mallard/bin/mallard-cache \
    && ln -s /opt/mallard/bin/mallard /usr/local/bin/mallard \
    && groupadd --gid 10001 mallard \
    && useradd --uid 10001 --gid 10001 --no-log-init --home-dir /var/lib/mallard --shell /usr/sbin/nologin mallard \
    && install -d -o mallard -g mallard -m 700 /etc/mallard /var/lib/mallard
USER 10001
WORKDIR /etc/mallard
VOLUME ["/etc/mallard", "/var/lib/mallard"]
EXPOSE 7001
ENTRYPOINT ["mallard"]
CMD ["run", "--config", "/etc/mallard/node.toml"]
