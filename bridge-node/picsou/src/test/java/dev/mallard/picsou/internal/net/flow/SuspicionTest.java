package dev.mallard.picsou.internal.net.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("DLV-5")
final class SuspicionTest {
  private static final long START = -5;

  @ParameterizedTest
  @EnumSource
  void onlyAByzantineFaultMakesAPeerSuspectAndOnlyTemporarily(PeerFault fault) {
    Penalty penalty = new Penalty(NetLimits.defaults().retry(), START);
    assertFalse(penalty.isSuspect(START));
    penalty.onFault(fault, START);
    assertEquals(fault.provesMisbehaviour(), penalty.isSuspect(START + Penalty.SUSPECT_NANOS - 1));
    assertFalse(penalty.isSuspect(START + Penalty.SUSPECT_NANOS));
  }
}
