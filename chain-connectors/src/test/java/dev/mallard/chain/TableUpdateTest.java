package dev.mallard.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("EPOCH-1")
final class TableUpdateTest {
  private static final RsmId SOURCE = new RsmId(7);
  private static final BigInteger MUCH = BigInteger.TWO.pow(95);

  private static StakeTable table(BigInteger first, long second) {
    Stake rich = new Stake(first);
    List<Validator> validators =
        List.of(new Validator(0, key('a'), rich), new Validator(1, key('b'), Stake.of(second)));
    FaultModel faults = FaultModel.bft(rich.plus(Stake.of(second)));
    return new StakeTable(SOURCE, new Epoch(3), validators, faults);
  }

  private static BridgeAddress key(char digit) {
    return BridgeAddress.fromHex("0x" + String.valueOf(digit).repeat(40));
  }

  private static OutboxEntry entry(int flags, Bytes payload) {
    Bytes nobody = Bytes.wrap(new byte[20]);
    return new OutboxEntry(9, nobody, nobody, 0, flags, 0, BigInteger.ZERO, payload);
  }

  @Test
  void whatAChainWritesIsRead() {
    StakeTable table = table(MUCH, 5);
    OutboxEntry update = entry(OutboxEntry.SYSTEM, TableUpdate.write(table, 7));
    assertTrue(TableUpdate.isIn(update));
    assertEquals(Optional.of(table), TableUpdate.read(SOURCE, update));
  }

  /** A dapp can send any payload, but only the bridge's contracts can set the system flag. */
  @Test
  void adappCannotNameValidators() {
    Bytes payload = TableUpdate.write(table(BigInteger.TEN, 5), 7);
    assertFalse(TableUpdate.isIn(entry(OutboxEntry.RECEIPT, payload)));
    assertEquals(Optional.empty(), TableUpdate.read(SOURCE, entry(0, payload)));
  }

  @Test
  void whatNoContractWritesChangesNothing() {
    Bytes sound = TableUpdate.write(table(BigInteger.TEN, 5), 7);
    List<Bytes> unsound =
        List.of(
            Bytes.of(3),
            sound.slice(0, 41),
            sound.slice(0, sound.size() - 1),
            Bytes.concatenate(sound, sound.slice(41, 32)), // A key is listed twice.
            // The fault bound u is 10.
            Bytes.concatenate(sound.slice(0, 1), Bytes.wrap(new byte[8]), sound.slice(9)),
            Bytes.concatenate(sound.slice(0, 17), sound.slice(41, 12), sound.slice(29)));
    for (Bytes payload : unsound) {
      OutboxEntry entry = entry(OutboxEntry.SYSTEM, payload);
      assertTrue(TableUpdate.isIn(entry));
      assertEquals(Optional.empty(), TableUpdate.read(SOURCE, entry), payload::toHexString);
    }
  }

  @Test
  void stakeBeyondWhatContractsTakeIsRefused() {
    StakeTable table = table(MUCH.shiftLeft(1), 5);
    assertThrows(IllegalArgumentException.class, () -> TableUpdate.write(table, 7));
  }
}
