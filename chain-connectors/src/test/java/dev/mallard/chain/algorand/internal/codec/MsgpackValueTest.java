package dev.mallard.chain.algorand.internal.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;

final class MsgpackValueTest {
  @Test
  void anAbsentFieldReadsAsEmpty() {
    MsgpackValue absent = parse("80").map().get("x");
    assertEquals(0, absent.uint64());
    assertFalse(absent.bool());
    assertEquals(Bytes32.ZERO, absent.bytes32());
    assertEquals(List.of(), absent.list(MsgpackValue::text));
  }

  @Test
  void stringsKeepBytesThatAreNotUtf8() {
    assertEquals(Bytes.of(0xff, 0xc3), parse("a2ffc3").bytes());
  }

  @Test
  void integersAreUnsigned() {
    assertEquals(-1, parse("cfffffffffffffffff").uint64());
    assertThrows(IllegalArgumentException.class, () -> parse("ff").uint64());
  }

  @Test
  void invalidInputIsRefusedBeforeAnyAllocation() {
    for (String hex :
        List.of(
            "",
            "0000",
            "c1",
            "d40000",
            "c67fffffff00",
            "dbffffffff",
            "dd7fffffff",
            "df7fffffff",
            "92c67ffffffa00",
            "91".repeat(100) + "00",
            "dd00040000" + "00".repeat(0x40000))) {
      assertThrows(IllegalArgumentException.class, () -> parse(hex));
    }
  }

  @Test
  void aValueOfAnotherTypeIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> parse("a0").uint64());
    assertThrows(IllegalArgumentException.class, () -> parse("01").bytes());
    assertThrows(IllegalArgumentException.class, () -> parse("c40100").bytes32());
    assertThrows(IllegalArgumentException.class, () -> parse("90").map());
    assertThrows(IllegalArgumentException.class, () -> parse("82a16101a16102").map());
  }

  @Test
  void aMapWithMoreFieldsThanAnyStructureIsRefused() {
    MsgpackMap map = MsgpackMap.EMPTY;
    for (int i = 0; i < 257; i++) {
      map = map.with("field" + i, true);
    }
    assertThrows(IllegalArgumentException.class, map.toValue()::map);
  }

  private static MsgpackValue parse(String hex) {
    return MsgpackValue.parse(Bytes.fromHexString(hex).toArray());
  }
}
