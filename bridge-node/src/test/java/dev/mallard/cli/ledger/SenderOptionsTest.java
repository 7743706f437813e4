package dev.mallard.cli.ledger;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.etcd.EtcdStatus;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class SenderOptionsTest {
  private static void check(String version, String... arguments) throws IOException {
    CommandLine.populateCommand(new SenderOptions(), arguments)
        .requireReliableWatches(new EtcdStatus(version, 1, 1, 0, 0, 0, List.of()));
  }

  @Test
  void aReleaseThatDropsDeletionsSendsOnlyIfThatIsAccepted() throws IOException {
    assertThrows(IOException.class, () -> check("3.5.17"));
    check("3.5.17", "--accept=LOST_DELETIONS");
    check("3.5.18");
  }
}
