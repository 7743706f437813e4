package dev.mallard.chain.etcd;

import dev.mallard.chain.kit.LedgerKit;
import dev.mallard.chain.ledger.Ledger;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the ledger test kit against a real etcd member. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
final class EtcdKitTest extends LedgerKit {
  @AutoClose private EtcdMember member;
  private int ledgers;

  @BeforeAll
  void startMember(@TempDir Path folder) throws Exception {
    member = EtcdMember.start(folder);
  }

  @Override
  protected Callable<Ledger> create(Path folder) {
    URI url = member.url().resolve("/test-" + ledgers++ + "/");
    return () -> new EtcdLedger(url);
  }
}
