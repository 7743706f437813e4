package dev.mallard.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.replica.FakeJournal;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("AVM-3")
final class JournalEntriesTest {
  @Test
  void aStoredBundleGivesItsEntriesAndAMissingOneNone() throws IOException {
    FakeJournal journal = new FakeJournal();
    BuiltBundle second = Blocks.bundles(2).getLast();
    Validators sources = Validators.ofSource(Blocks.STREAM, 10);
    journal.inbound.put(
        2L, new CertifiedBundle(second.header(), second.body(), sources.certificate(second, 0)));

    JournalEntries stored = new JournalEntries(journal);
    assertEquals(List.of(Blocks.entry(2, 8, 50_000)), stored.read(Blocks.STREAM, 2));
    assertEquals(List.of(), stored.read(Blocks.STREAM, 1));
  }
}
