package dev.mallard.testnet.mirror;

import static dev.mallard.testnet.mirror.Operator.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A real kube-apiserver on loopback, and an administrator's client for it. */
public final class KubeApiServer implements AutoCloseable {
  private static final String PROGRAM = "kube-apiserver";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final NetworkFolder folder;
  private final int port;
  private final CertificateAuthority authority;
  private final CertificateAuthority.Identity identity;
  private final CertificateAuthority.Identity admin;
  private final HttpClient http;
  private Optional<ChildProcess> process = Optional.empty();

  /** Prepares the certificates and the client, without starting the server. */
  public KubeApiServer(NetworkFolder folder, int port)
      throws IOException, GeneralSecurityException {
    assertTrue(
        CommandResult.run(List.of(PROGRAM, "--version")).isSuccess(),
        "kube-apiserver is not on the PATH: see docs/internals/TESTING.md, or run .ci/run, which installs"
            + " it");
    this.folder = folder;
    this.port = port;
    this.authority = new CertificateAuthority(folder.chains().resolve("kubernetes-ca"));
    this.identity = authority.issue("apiserver", "CN=kube-apiserver");
    this.admin = authority.issue("admin", "O=system:masters,CN=admin");
    this.http =
        HttpClient.newBuilder()
            .sslContext(authority.context(admin))
            .version(HttpClient.Version.HTTP_1_1)
            .build();
  }

  /** Starts the server on an etcd cluster, and waits until it is ready. */
  public void start(Site storage, String... options) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                PROGRAM,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--secure-port=" + port,
                "--endpoint-reconciler-type=none", // The reconciler rejects a loopback address.
                "--tls-cert-file=" + identity.certificateFile(),
                "--tls-private-key-file=" + identity.keyFile(),
                "--client-ca-file=" + authority.file(),
                "--anonymous-auth=false",
                "--authorization-mode=RBAC",
                "--service-account-issuer=" + uri(""),
                "--service-account-key-file=" + identity.keyFile(),
                "--service-account-signing-key-file=" + identity.keyFile(),
                "--service-cluster-ip-range=10.96.0.0/16"));
    command.addAll(storage.apiServerOptions());
    command.addAll(List.of(options));
    ChildProcess started =
        ChildProcess.start(PROGRAM, command, folder.chains(), folder.log(PROGRAM));
    process = Optional.of(started);
    eventually(
        "kube-apiserver is ready", () -> assertEquals(200, statusOf("/readyz"), started::logTail));
  }

  /** Writes a kubeconfig that names only this server and its administrator. */
  public Path writeKubeconfig() throws IOException {
    return Files.writeString(
        Files.createTempFile(folder.chains(), "kubeconfig", ".yaml"),
        String.format(
            Locale.ROOT,
            """
            apiVersion: v1
            kind: Config
            clusters: [{name: test, cluster: {server: "%s", certificate-authority: "%s"}}]
            users: [{name: admin, user: {client-certificate: "%s", client-key: "%s"}}]
            contexts: [{name: test, context: {cluster: test, user: admin}}]
            current-context: test
            """,
            uri(""),
            authority.file(),
            admin.certificateFile(),
            admin.keyFile()));
  }

  void kill() {
    process.ifPresent(ChildProcess::killNow);
  }

  public int statusOf(String path) throws IOException, InterruptedException {
    return http.send(request(path).build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  public JsonNode get(String path) throws IOException, InterruptedException {
    return send(request(path), 200);
  }

  public JsonNode create(String collection, String json) throws IOException, InterruptedException {
    return send(
        request(collection)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json)),
        201);
  }

  public void patch(String path, String json) throws IOException, InterruptedException {
    send(
        request(path)
            .header("Content-Type", "application/merge-patch+json")
            .method("PATCH", HttpRequest.BodyPublishers.ofString(json)),
        200);
  }

  void delete(String path) throws IOException, InterruptedException {
    send(request(path).DELETE(), 200);
  }

  /** Streams the events after a resource version. The server ends the stream after a minute. */
  Stream<JsonNode> watch(String collection, long resourceVersion)
      throws IOException, InterruptedException {
    String query = "?watch=1&timeoutSeconds=60&resourceVersion=" + resourceVersion;
    return http.send(request(collection + query).build(), HttpResponse.BodyHandlers.ofLines())
        .body()
        .map(JsonMapper.shared()::readTree);
  }

  @Override
  public void close() {
    kill();
    http.shutdownNow();
  }

  private JsonNode send(HttpRequest.Builder request, int expectedStatus)
      throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertEquals(expectedStatus, response.statusCode(), response::body);
    return JsonMapper.shared().readTree(response.body());
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(uri(path)).timeout(TIMEOUT);
  }

  private URI uri(String path) {
    return URI.create("https://127.0.0.1:" + port + path);
  }
}
