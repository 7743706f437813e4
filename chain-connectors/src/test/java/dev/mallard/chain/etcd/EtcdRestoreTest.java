package dev.mallard.chain.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a client that keeps running while its member is restored from a snapshot. */
@Tag("system")
final class EtcdRestoreTest {
  /** etcd holds a call whose token names a Raft index that the member has not reached. */
  @Test
  void theClientLogsInAgain(@TempDir Path folder) throws Exception {
    try (EtcdMember member =
            EtcdMember.start(
                EtcdMember.program(),
                folder,
                "http://root:secret@127.0.0.1:PORT/mallard/",
                List.of());
        EtcdClient etcd = new EtcdClient(member.url())) {
      for (int i = 0; i < 200; i++) {
        etcd.commit(new Transaction().put(Key.of("k"), "v"));
      }
      member.enableAuthentication("");
      long revision = etcd.read(Key.of("k")).revision();

      member.ctl("--user=root:secret snapshot save " + folder.resolve("saved.db"));
      member.restore(folder.resolve("saved.db"), folder.resolve("restored"));

      assertEquals(revision, etcd.read(Key.of("k")).revision());
    }
  }
}
