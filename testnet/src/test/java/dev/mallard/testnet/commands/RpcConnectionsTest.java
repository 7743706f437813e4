package dev.mallard.testnet.commands;

import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.http.CaFile;
import dev.mallard.cli.Mallard;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.fixture.ScriptedServer;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.Cli;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.mirror.CertificateAuthority;
import dev.mallard.testnet.signer.FakeSigner;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests private CAs and host name resolution for RPCs and signers. Each command runs in its own
 * JVM, because trust and name resolution are process-wide settings. A hosts file resolves each name
 * first to 127.0.0.2, where nothing listens, and then to 127.0.0.1, so a client must fall back to
 * the second address.
 */
@Tag("system")
@Tag("daily")
final class RpcConnectionsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String CA = " --rpc-ca-file ca/ca.crt";
  private static final String TRUST_STORE = "-Djavax.net.ssl.trustStore";

  @TempDir private static Path folder = Path.of("");
  @AutoClose private static SetupChain chain;
  private static URI plain = URI.create("");
  private static CertificateAuthority ca;
  @AutoClose private static TlsProxy rpc;

  @BeforeAll
  static void start() throws Exception {
    StringBuilder hosts = new StringBuilder();
    for (String name : List.of("rpc", "ws", "signer", "other")) {
      hosts.append("127.0.0.2 " + name + ".test\n127.0.0.1 " + name + ".test\n");
    }
    Files.writeString(folder.resolve("hosts"), hosts);
    chain = new SetupChain(folder, 31441, 0);
    Cli.mallard(chain.deployCommand()).succeeds();
    plain = chain.file().rpc();
    ca = new CertificateAuthority(folder.resolve("ca"));
    rpc = new TlsProxy(ca, "rpc.test", plain);
  }

  private static ProcessBuilder mallard(String arguments, Path log, String... jvmOptions) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // The launcher's JVM arguments speed up the start. With them a node needs no temporary folder,
    // so the test of an unwritable temporary folder must omit them.
    String launcher = System.getProperty("mallard.args", "");
    command.addAll(
        launcher.isEmpty() || List.of(jvmOptions).contains(unwritableTemporaryFolder())
            ? List.of("-cp", System.getProperty("java.class.path"))
            : List.of("@" + launcher));
    command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("-Djdk.net.hosts.file=hosts", "-Duser.home=" + folder));
    command.addAll(List.of(jvmOptions));
    command.add(Mallard.class.getName());
    command.addAll(List.of(arguments.split(" ", -1)));
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(log.toFile());
  }

  private static String run(int code, String arguments, String... jvmOptions) throws Exception {
    return run(code, arguments, Map.of(), jvmOptions);
  }

  private static String run(
      int code, String arguments, Map<String, String> environment, String... jvmOptions)
      throws Exception {
    Path log = Files.createTempFile(folder, "command", ".log");
    ProcessBuilder command = mallard(arguments, log, jvmOptions);
    command.environment().putAll(environment);
    Process process = command.start();
    try {
      assertTrue(process.waitFor(TIMEOUT), arguments);
    } finally {
      process.destroyForcibly();
    }
    String output = Files.readString(log);
    assertEquals(code, process.exitValue(), output);
    assertFalse(output.contains("\tat "), output);
    return output;
  }

  private static String probe(String host) {
    return "probe --rpc https://" + rpc.authority(host);
  }

  @Test
  void aCommandTrustsTheCaOfItsFlagOrVariable() throws Exception {
    assertContains(run(1, probe("127.0.0.1")), "not trusted", "chain.rpc-ca-file or --rpc-ca-file");
    run(0, probe("127.0.0.1") + " --rpc-ca-file=~/ca/ca.crt");
    run(0, probe("127.0.0.1"), Map.of("MALLARD_RPC_CA_FILE", "ca/ca.crt"));
    assertContains(
        run(2, probe("127.0.0.1") + " --rpc-ca-file none.pem"), "none.pem does not exist");
  }

  @Test
  void fallsBackToTheSecondAddressOfAHostName() throws Exception {
    run(0, "probe --rpc http://rpc.test:" + plain.getPort());
    try (TlsProxy front = new TlsProxy(ca, "rpc.test", plain)) {
      run(0, "probe --rpc https://" + front.authority("rpc.test") + CA);
      assertEquals(Set.of("rpc.test"), front.serverNames);
      assertEquals(
          List.of("host: " + front.authority("rpc.test")),
          front.headers.stream().filter(line -> line.startsWith("host:")).toList());
    }
    assertContains(run(1, probe("rpc.test")), "not trusted");
  }

  @Test
  void theNameIsVerifiedEvenIfTheCertificateHasTheAddress() throws Exception {
    assertContains(run(1, probe("other.test") + CA), "is for another host", "other.test");
  }

  @Test
  void anUnknownNameDoesNotResolve() throws Exception {
    assertContains(run(1, probe("none.test")), "its host name does not resolve");
    assertContains(
        run(1, probe("none.test"), Map.of("MALLARD_HTTP_PROXY", "http://no-proxy.test:1")),
        "the proxy's host name does not resolve");
  }

  @Test
  void javasTrustStoreIsAPemFileOrAKeyStore() throws Exception {
    KeyStore store = emptyStore();
    store.setCertificateEntry("ca", CaFile.read(ca.file()).certificates().getFirst());
    save(store, "trust.p12");
    String probe = probe("127.0.0.1");
    run(0, probe, TRUST_STORE + "=ca/ca.crt");
    run(0, probe, TRUST_STORE + "=trust.p12", TRUST_STORE + "Password=secret");
    assertContains(
        run(1, probe, TRUST_STORE + "=trust.p12"), "needs javax.net.ssl.trustStorePassword");
    assertContains(
        run(1, probe, TRUST_STORE + "=hosts"), "hosts is neither a PEM file nor a store");
    assertContains(run(1, probe + CA, TRUST_STORE + "=none"), "none is not a readable file");
    run(0, "probe --rpc " + plain, TRUST_STORE + "=hosts");
  }

  @Test
  void aClientCertificateIsStillSent() throws Exception {
    CertificateAuthority.Identity client = ca.issue("client", "CN=client");
    KeyStore store = emptyStore();
    store.setKeyEntry(
        "client", client.key(), "secret".toCharArray(), new Certificate[] {client.certificate()});
    save(store, "client.p12");
    try (TlsProxy front = new TlsProxy(ca, "rpc.test", plain)) {
      front.requireClientCertificate();
      String probe = "probe --rpc https://" + front.authority("127.0.0.1") + CA;
      run(1, probe);
      run(
          0,
          probe,
          "-Djavax.net.ssl.keyStore=client.p12",
          "-Djavax.net.ssl.keyStorePassword=secret");
    }
  }

  private static KeyStore emptyStore() throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private static void save(KeyStore store, String name) throws Exception {
    try (OutputStream out = Files.newOutputStream(folder.resolve(name))) {
      store.store(out, "secret".toCharArray());
    }
  }

  /**
   * Runs {@code init}, and returns the path of the configuration. The remote chain's file points to
   * the local chain's RPC.
   */
  private static Path init(String name, String... options) throws Exception {
    String url = "https://" + rpc.authority("rpc.test");
    String own = chain.file().withRpc(URI.create(url)).toToml();
    Files.writeString(folder.resolve("own.toml"), own);
    Files.writeString(folder.resolve("remote.toml"), own.replace("id = 31441", "id = 31442"));
    // A keystore with a low scrypt cost saves seconds in each command that opens it.
    SecureRandom random = new SecureRandom();
    ValidatorKeys.generate(random).save(Files.createDirectories(folder.resolve(name)), random);
    List<Integer> ports = FreePorts.pick(2);
    run(
        0,
        ("init --chain own.toml --remote remote.toml --listen-host 127.0.0.1 --dir=~/" + name)
            + (" --rpc " + url)
            + (" --endpoint 127.0.0.1:" + ports.get(0) + " --api-port " + ports.get(1) + CA)
            + String.join("", options));
    return folder.resolve(name).resolve("node.toml");
  }

  @Test
  void aNodeTrustsTheCaThatInitWasGiven() throws Exception {
    Path config = init("node");
    assertContains(run(0, "validator status --config " + config), "Chain 31441");
    Path log = folder.resolve("node.log");
    try (TlsProxy socket = new TlsProxy(ca, "ws.test", plain)) {
      String arguments = "run --config " + config + " --set chain.web-socket-url=wss://";
      runUntil(
          arguments + socket.authority("ws.test"),
          log,
          () -> socket.headers.contains("upgrade: websocket"));
      assertTrue(socket.headers.contains("host: " + socket.authority("ws.test")));
      runUntil(
          arguments + socket.authority("other.test"),
          log,
          () -> Files.readString(log).contains("its TLS certificate is for another host"));
    }
  }

  @Test
  void aCommandAndANodeUseTheirProxyAndHeaders() throws Exception {
    try (TlsProxy front = new TlsProxy(ca, "hidden.test", plain);
        ScriptedServer proxy =
            new ScriptedServer(request -> {
              if (request.header("proxy-authorization").equals("Basic Ym9iOnNlY3JldA==")) {
                request.write("HTTP/1.1 200 OK\r\n\r\n");
                request.tunnelTo(URI.create("//" + front.authority("any")).getPort());
              } else {
                request.respond(407, "");
              }
            })) {
      String url = "https://hidden.test";
      String probe = "probe --rpc " + url + CA;
      String login = "http://bob:secret@127.0.0.1:" + proxy.port();
      Map<String, String> variables = Map.of("https_proxy", login, "no_proxy", "none");
      assertContains(run(1, probe, variables), "does not resolve", "HTTPS_PROXY is set");
      run(0, probe + " --proxy env", variables);
      run(
          0,
          probe,
          "-Dhttps.proxyHost=127.0.0.1",
          "-Dhttps.proxyPort=" + proxy.port(),
          "-Dhttps.proxyUser=bob",
          "-Dhttps.proxyPassword=secret");

      Files.writeString(folder.resolve("headers"), url + " X-API-Key: 0123");
      Path config = init("proxied", " --headers-file headers --proxy " + login);
      runUntil(
          "run --config " + config + " --set chain.rpc-urls=" + url,
          folder.resolve("proxied.log"),
          () -> front.headers.contains("x-api-key: 0123"));
    }
  }

  @Test
  void aNodeRunsWithoutAWritableTemporaryFolder() throws Exception {
    Path config = init("read-only");
    Path log = folder.resolve("read-only.log");
    int port = FreePorts.pick(1).getFirst();
    runUntil(
        "run --config " + config + " --set api.port=" + port,
        log,
        new NodeApi("http://127.0.0.1:" + port)::isLive,
        unwritableTemporaryFolder());
    assertFalse(Files.readString(log).contains("\tat "), Files.readString(log));
  }

  /** Not even root can write below a regular file. */
  private static String unwritableTemporaryFolder() {
    return "-Djava.io.tmpdir=" + folder.resolve("hosts/tmp");
  }

  private static void runUntil(
      String arguments, Path log, Callable<Boolean> condition, String... jvmOptions)
      throws Exception {
    Process node = mallard(arguments, log, jvmOptions).start();
    try {
      long deadline = System.nanoTime() + TIMEOUT.toNanos();
      while (!condition.call()) {
        boolean hasEnded = node.waitFor(100, TimeUnit.MILLISECONDS);
        assertFalse(hasEnded || System.nanoTime() > deadline, Files.readString(log));
      }
    } finally {
      node.destroyForcibly().waitFor();
    }
  }

  @Test
  void aSignerHasItsOwnCa() throws Exception {
    Path config = init("signed");
    CertificateAuthority signerCa = new CertificateAuthority(folder.resolve("signer-ca"));
    try (FakeSigner signer = new FakeSigner(Wallet.testKey(2), 0);
        TlsProxy front = new TlsProxy(signerCa, "signer.test", signer.url());
        TlsProxy byRpcCa = new TlsProxy(ca, "signer.test", signer.url())) {
      Files.writeString(
          config,
          Files.readString(config)
              .replaceFirst(
                  "keystore = .*\npassword-file = .*",
                  "signer-key = \"" + signer.publicKey() + '"'));
      String check = "check --live --config " + config + " --set identity.signer=https://";
      assertContains(
          run(1, check + byRpcCa.authority("signer.test")),
          "not trusted",
          "identity.signer-ca-file");
      assertEquals(0, signer.signatures());
      String own = " --set identity.signer-ca-file=" + signerCa.file();
      assertContains(run(1, check + front.authority("signer.test") + own), "ok    bridge key");
      assertTrue(signer.signatures() > 0);
    }
  }

  @Test
  void setUpSaysWhenAFlagOverridesAVariable() throws Exception {
    init("overridden");
    Files.writeString(folder.resolve("no-headers"), "");
    String setup =
        "validator setup --chain own.toml --remote remote.toml --dir overridden --dry-run --bond 1 --endpoint 127.0.0.1:"
            + FreePorts.pick(1).getFirst()
            + " --key "
            + chain.key;
    String file = folder.resolve("no-headers").toString();
    // The --proxy URL leads to anvil, which is no HTTP proxy, so the command prints its warnings
    // and then fails.
    assertContains(
        run(
            1,
            setup + " --proxy " + plain + " --headers-file " + file,
            Map.of("MALLARD_HTTP_PROXY", plain.toString(), "MALLARD_HTTP_HEADERS_FILE", file)),
        "MALLARD_HTTP_PROXY is set: --proxy overrides it only for this command",
        "MALLARD_HTTP_HEADERS_FILE is set: --headers-file overrides it only for this command");
  }
}
