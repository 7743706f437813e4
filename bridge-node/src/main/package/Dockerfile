# An image of the package for its platform. Untested: no container engine was available. After `./mvnw package -DskipTests`:
#
#   docker build -t mallard -f bridge-node/src/main/package/Dockerfile bridge-node/target
#   docker run -v /etc/mallard:/etc/mallard -v /var/lib/mallard:/var/lib/mallard -p 7001:7001 mallard
#
# Both volumes must belong to user 10001.
FROM eclipse-temurin:25-jre-noble
ARG VERSION=0.4.0-SNAPSHOT
ARG TARGETARCH
RUN --mount=type=bind,target=/build \
    case "$TARGETARCH" in amd64) platform=x64 ;; *) platform=$TARGETARCH ;; esac \
    && mkdir /opt/mallard \
    && tar -xzf "/build/mallard-$VERSION-linux-$platform.tar.gz" -C /opt/mallard --strip-components 1 --exclude '*/runtime' --exclude '*/cache' \
    && { /opt/mallard/bin/mallard-cache || true; } \
    && ln -s /opt/mallard/bin/mallard /usr/local/bin/mallard \
    && useradd --uid 10001 --home-dir /var/lib/mallard --shell /usr/sbin/nologin mallard \
    && install -d -o mallard -m 700 /etc/mallard /var/lib/mallard
USER 10001
WORKDIR /etc/mallard
VOLUME ["/etc/mallard", "/var/lib/mallard"]
EXPOSE 7001
ENTRYPOINT ["mallard"]
CMD ["run", "--config", "/etc/mallard/node.toml"]
