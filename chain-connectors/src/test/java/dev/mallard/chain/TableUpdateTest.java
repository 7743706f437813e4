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
  private static final BigInteger LARGE_STAKE = BigInteger.TWO.pow(95);

  private static StakeTable table(BigInteger first, long second) {
    Stake firstStake = new Stake(first);
    List<Validator> validators =
        List.of(
            new Validator(0, key('a'), firstStake), new Validator(1, key('b'), Stake.of(second)));
    FaultModel faults = FaultModel.bft(firstStake.plus(Stake.of(second)));
    return new StakeTable(SOURCE, new Epoch(3), validators, faults);
  }

  private static BridgeAddress key(char digit) {
    return BridgeAddress.fromHex("0x" + String.valueOf(digit).repeat(40));
  }

  private static OutboxEntry entry(int flags, Bytes payload) {
    Bytes zeroAddress = Bytes.wrap(new byte[20]);
    return new OutboxEntry(9, zeroAddress, zeroAddress, 0, flags, 0, BigInteger.ZERO, payload);
  }

  @Test
  void updateRoundTrips() {
    StakeTable table = table(LARGE_STAKE, 5);
    OutboxEntry update = entry(OutboxEntry.SYSTEM, TableUpdate.write(table, 7));
    assertTrue(TableUpdate.isIn(update));
    assertEquals(Optional.of(table), TableUpdate.read(SOURCE, update));
  }

  /** A dapp can send any payload, but only the bridge's contracts can set the system flag. */
  @Test
  void dappCannotSendAValidatorSetUpdate() {
    Bytes payload = TableUpdate.write(table(BigInteger.TEN, 5), 7);
    assertFalse(TableUpdate.isIn(entry(OutboxEntry.RECEIPT, payload)));
    assertEquals(Optional.empty(), TableUpdate.read(SOURCE, entry(0, payload)));
  }

  @Test
  void invalidUpdatesAreIgnored() {
    Bytes valid = TableUpdate.write(table(BigInteger.TEN, 5), 7);
    List<Bytes> invalid =
        List.of(
            Bytes.of(3),
            valid.slice(0, 41),
            valid.slice(0, valid.size() - 1),
            // A key is listed twice.
            Bytes.concatenate(valid, valid.slice(41, 32)),
            // The epoch is 0.
            Bytes.concatenate(valid.slice(0, 1), Bytes.wrap(new byte[8]), valid.slice(9)),
            // The fault bound u is too large.
            Bytes.concatenate(valid.slice(0, 17), valid.slice(41, 12), valid.slice(29)));
    for (Bytes payload : invalid) {
      OutboxEntry entry = entry(OutboxEntry.SYSTEM, payload);
      assertTrue(TableUpdate.isIn(entry));
      assertEquals(Optional.empty(), TableUpdate.read(SOURCE, entry), payload::toHexString);
    }
  }

  @Test
  void rejectsStakeOverNinetySixBits() {
    StakeTable table = table(LARGE_STAKE.shiftLeft(1), 5);
    assertThrows(IllegalArgumentException.class, () -> TableUpdate.write(table, 7));
  }
}
