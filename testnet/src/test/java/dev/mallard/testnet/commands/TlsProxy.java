package dev.mallard.testnet.commands;

import dev.mallard.testnet.mirror.CertificateAuthority;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;

/** Terminates TLS on 127.0.0.1 in front of an HTTP or WebSocket server, as a reverse proxy does. */
final class TlsProxy implements AutoCloseable {
  private final SSLServerSocket listener;
  private final URI backend;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

  /** The SNI names that clients have sent. */
  final Set<String> serverNames = ConcurrentHashMap.newKeySet();

  /** The header lines of each connection's first request, in lower case. */
  final Set<String> headers = ConcurrentHashMap.newKeySet();

  /** Starts the proxy with a certificate that is valid for 127.0.0.1 and for {@code host}. */
  TlsProxy(CertificateAuthority ca, String host, URI backend)
      throws IOException, GeneralSecurityException {
    this.backend = backend;
    this.listener =
        (SSLServerSocket)
            ca.context(ca.issue(host, "CN=" + host, host))
                .getServerSocketFactory()
                .createServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::accept);
  }

  void requireClientCertificate() {
    listener.setNeedClientAuth(true);
  }

  /** Returns {@code host:port}, with the given host and this proxy's port. */
  String authority(String host) {
    return host + ":" + listener.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        SSLSocket client = (SSLSocket) listener.accept();
        client.setNeedClientAuth(listener.getNeedClientAuth());
        sockets.add(client);
        Thread.ofVirtual().start(() -> serve(client));
      }
    } catch (IOException closed) {
      // The listening socket was closed, which ends the accept loop.
    }
  }

  private void serve(SSLSocket client) {
    try (client;
        Socket server = new Socket(backend.getHost(), backend.getPort())) {
      String head = readRequestHead(client.getInputStream());
      headers.addAll(head.toLowerCase(Locale.ROOT).lines().toList());
      ((ExtendedSSLSession) client.getSession())
          .getRequestedServerNames()
          .forEach(name -> serverNames.add(new SNIHostName(name.getEncoded()).getAsciiName()));
      server.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
      Thread.ofVirtual().start(() -> copy(server, client));
      copy(client, server);
    } catch (IOException refused) {
      // Tests detect a failed handshake through the client's error, so the proxy ignores it.
    }
  }

  private static String readRequestHead(InputStream in) throws IOException {
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    while (!head.toString(StandardCharsets.ISO_8859_1).endsWith("\r\n\r\n")) {
      int next = in.read();
      if (next < 0) {
        throw new IOException("no request");
      }
      head.write(next);
    }
    return head.toString(StandardCharsets.ISO_8859_1);
  }

  private static void copy(Socket from, Socket to) {
    try (OutputStream out = to.getOutputStream()) {
      from.getInputStream().transferTo(out);
    } catch (IOException closed) {
      // The client or the server closed its connection, which ends the copying.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
