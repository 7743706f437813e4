package dev.mallard.testnet.orchestration;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** The response to a request with the kubelet's headers, on a connection of its own. */
record Probe(int status, String body) {
  static Probe get(int port, String path, Duration timeout) throws IOException {
    String request =
        String.join(
            "\r\n",
            "GET " + path + " HTTP/1.1",
            "Host: 127.0.0.1:" + port,
            "User-Agent: kube-probe/1.34",
            "Accept: */*",
            "Connection: close",
            "\r\n");
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Probe(
          Integer.parseInt(response.split(" ", 3)[1]), response.split("\r\n\r\n", 2)[1]);
    }
  }

  static Probe get(int port, String path) throws IOException {
    return get(port, path, Duration.ofMinutes(1));
  }
}
