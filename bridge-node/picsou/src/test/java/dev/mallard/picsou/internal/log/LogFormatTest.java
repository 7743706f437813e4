package dev.mallard.picsou.internal.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("LOG-1")
final class LogFormatTest {
  private static Registry members(long epoch) {
    var table = Validators.ofSource(Blocks.STREAM, 1).inEpoch(new Epoch(epoch));
    return new Registry(table, List.of(new RegistryEntry(table.validators().getFirst(), "a:1")));
  }

  @ParameterizedTest
  @EnumSource
  void everyChangeOfABodyIsRefused(LogFormat format) {
    for (BuiltBundle bundle :
        List.of(
            format.entry(Blocks.STREAM, 5, Epoch.FIRST, 4, out -> out.putInt(7)),
            format.members(Blocks.STREAM, 5, Epoch.FIRST, members(6)))) {
      assertEquals(Optional.of(bundle.entries()), format.read(bundle.header(), bundle.body()));
      Bytes body = bundle.body().encoded().copy();
      for (int at = 0; at < body.size(); at++) {
        byte[] changed = body.toArray();
        changed[at] ^= 3;
        for (Bytes other : List.of(Bytes.wrap(changed), body.slice(0, at))) {
          assertEquals(Optional.empty(), format.read(bundle.header(), new EncodedEntries(other)));
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void membersOfAnotherIndexAreRefused(LogFormat format) {
    BuiltBundle bundle = format.members(Blocks.STREAM, 5, Epoch.FIRST, members(9));
    assertEquals(Optional.empty(), format.read(bundle.header(), bundle.body()));
  }
}
