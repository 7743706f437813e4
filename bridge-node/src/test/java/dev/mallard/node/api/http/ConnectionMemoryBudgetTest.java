package dev.mallard.node.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("G-4")
final class ConnectionMemoryBudgetTest {
  private final ConnectionMemoryBudget budget = new ConnectionMemoryBudget(10);
  private final List<String> evicted = new ArrayList<>();

  private void enter(long client, String name) {
    enter(client, name, 1);
  }

  private void enter(long client, String name, int bytes) {
    ConnectionMemoryBudget.Holder holder =
        new ConnectionMemoryBudget.Holder() {
          @Override
          public Client client() {
            return new Client(client, 0);
          }

          @Override
          public void evict() {
            evicted.add(name);
            budget.release(this);
          }
        };
    budget.hold(holder, bytes);
  }

  @Test
  void aLoneClientMayUseTheWholeBudgetAndThenLosesItsOldestConnection() {
    List.of("a", "b").forEach(name -> enter(1, name, 5));
    assertEquals(List.of(), evicted);
    enter(1, "c");
    assertEquals(List.of("a"), evicted);
  }

  @Test
  void aGreedyClientIsEvictedForNewClients() {
    enter(2, "older");
    List.of("a", "b", "c").forEach(name -> enter(1, name, 3));
    enter(3, "newcomer");
    enter(4, "another");
    assertEquals(List.of("a"), evicted);
  }

  @Test
  void anOldSlowReaderIsEvictedBeforeANewLargerResponse() {
    List.of("slow", "slower", "slowest").forEach(name -> enter(name.length(), name, 3));
    enter(1, "honest", 4);
    assertEquals(List.of("slow"), evicted);
  }

  @Test
  void anIpv6PrefixIsOneClient() throws UnknownHostException {
    assertEquals(client("2001:db8:1:2::1"), client("2001:db8:1:2:ffff:ffff:ffff:ffff"));
    assertNotEquals(client("2001:db8:1:2::1"), client("2001:db8:1:3::1"));
    assertNotEquals(client("::1"), client("127.0.0.1"));
    assertNotEquals(client("10.0.0.1"), client("10.0.0.2"));
  }

  private static Client client(String address) throws UnknownHostException {
    return Client.of(InetAddress.getByName(address));
  }
}
