package dev.mallard.chain.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.fixture.TestPorts;
import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.Test;

/** Tests that a URL which does not lead to etcd produces a one-sentence error. */
final class NotEtcdTest {
  private static String failureAt(int port) throws IOException {
    try (EtcdClient etcd = new EtcdClient(URI.create("http://127.0.0.1:" + port))) {
      return assertThrows(IOException.class, () -> etcd.get(Key.of("k"))).getMessage();
    }
  }

  @Test
  void closedPortIsReported() throws IOException {
    assertEquals("connection refused", failureAt(TestPorts.free()));
  }

  @Test
  void plainWebServerIsReported() throws IOException {
    StubHttpServer web = StubHttpServer.start("/unused", HttpExchange::close);
    try {
      String failure = failureAt(web.port());
      assertTrue(failure.startsWith("no valid response from etcd's client port: "), failure);
    } finally {
      web.close();
    }
  }
}
