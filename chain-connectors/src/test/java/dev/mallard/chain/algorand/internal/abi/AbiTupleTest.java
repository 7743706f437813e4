package dev.mallard.chain.algorand.internal.abi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

/** The expected bytes follow the encoding rules of ARC-4. */
class AbiTupleTest {
  @Test
  void numbersHaveTheirWidth() {
    AbiTuple tuple = AbiTuple.of("(uint8,uint32,uint64,uint96)");
    Bytes encoded =
        Bytes.fromHexString("ff" + "00000102" + "ffffffffffffffff" + "800000000000000000000000");

    assertEquals(encoded, tuple.encode(List.of(255, 258L, -1L, BigInteger.TWO.pow(95))));
    assertEquals(List.of(255L, 258L, -1L, BigInteger.TWO.pow(95)), tuple.decode(encoded).values());
  }

  @Test
  void aValueThatDoesNotFitIsRefused() {
    assertRefused("(uint8)", 256);
    assertRefused("(uint32)", -1L);
    assertRefused("(uint64)", -1);
    assertRefused("(uint96)", BigInteger.TWO.pow(96));
    assertRefused("(byte[20])", Hash32.ZERO);
    assertRefused("(bool)", 1);
    assertRefused("(uint8,uint8)", 1);
  }

  @Test
  void eightConsecutiveBooleansShareAByte() {
    AbiTuple tuple = AbiTuple.of("(" + "bool,".repeat(9) + "uint8,bool)");
    List<Object> values =
        List.of(true, false, true, false, false, false, false, true, true, 7L, true);
    Bytes encoded = Bytes.fromHexString("a1" + "80" + "07" + "80");

    assertEquals(encoded, tuple.encode(values));
    assertEquals(values, tuple.decode(encoded).values());
  }

  @Test
  void aStaticTupleIsInlineAndADynamicOneHasAnOffset() {
    AbiTuple tuple = AbiTuple.of("((uint8,bool),(uint8,string),bool,byte[])");
    Bytes encoded =
        Bytes.fromHexString("0180" + "0007" + "00" + "000d" + "020003000161" + "0001ff");

    assertEquals(
        encoded, tuple.encode(List.of(List.of(1, true), List.of(2, "a"), false, Bytes.of(0xff))));
    AbiValues values = tuple.decode(encoded);
    assertEquals(List.of(1L, true), values.tuple(0).values());
    assertEquals("a", values.tuple(1).string(1));
    for (int size = 0; size < encoded.size(); size++) {
      Bytes cut = encoded.slice(0, size);
      assertThrows(IllegalArgumentException.class, () -> tuple.decode(cut));
    }
  }

  @Test
  void aMethodTakesAndReturnsTuples() {
    AbiMethod method = AbiMethod.of("swap(pay,(uint8,uint8),bool)(uint8,uint8)");
    List<Bytes> arguments = method.encode(List.of(1, 2), true);

    assertEquals(List.of(method.selector(), Bytes.of(1, 2), Bytes.of(0x80)), arguments);
    assertEquals(
        List.of(1L, 2L), method.decodeArguments(arguments).orElseThrow().tuple(0).values());
    assertEquals(
        List.of(2L, 1L),
        method.decodeResult(List.of(Bytes.fromHexString("151f7c750201"))).values());
  }

  private static void assertRefused(String type, Object value) {
    assertThrows(IllegalArgumentException.class, () -> AbiTuple.of(type).encode(List.of(value)));
  }
}
