package dev.mallard.picsou.internal.net.discovery;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.fixture.TestPorts;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostResolverTest {
  @TempDir Path directory;

  private final Map<String, List<String>> found = new ConcurrentHashMap<>();
  private final Set<String> wanted = Set.of("2001:db8:0:0:0:0:0:1", "here.example", "late.example");
  private Path names;
  private Vertx vertx;
  private HostResolver resolver;

  @BeforeEach
  void open() throws IOException {
    names = Files.writeString(directory.resolve("hosts"), "192.0.2.1 here.example\n");
    vertx =
        Vertx.vertx(
            new VertxOptions()
                .setAddressResolverOptions(
                    new AddressResolverOptions()
                        .setHostsPath(names.toString())
                        .setHostsRefreshPeriod(1)
                        .addServer("127.0.0.1:" + TestPorts.free())
                        .setQueryTimeout(50)));
    resolver = new HostResolver(vertx, wanted::contains, found::put);
  }

  @AfterEach
  void close() {
    resolver.close();
    var _ = vertx.close();
  }

  @Test
  void aLiteralResolvesToItselfAndANameIsLookedUp() {
    resolver.track("2001:db8:0:0:0:0:0:1");
    assertEquals(Map.of("2001:db8:0:0:0:0:0:1", List.of("2001:db8:0:0:0:0:0:1")), found);
    resolver.track("here.example");
    waitFor(found::toString, () -> List.of("192.0.2.1").equals(found.get("here.example")));
  }

  @Test
  void aNameThatIsNotKnownYetIsLookedUpAgain() throws IOException {
    resolver.track("late.example");
    resolver.track("here.example");
    waitFor(found::toString, () -> found.containsKey("here.example"));

    Files.writeString(names, "192.0.2.2 late.example\n");

    waitFor(found::toString, () -> List.of("192.0.2.2").equals(found.get("late.example")));
  }

  @Test
  void aHostThatNoPeerUsesIsDropped() {
    resolver.track("gone.example");
    assertEquals(Map.of("gone.example", List.of()), found);
  }
}
