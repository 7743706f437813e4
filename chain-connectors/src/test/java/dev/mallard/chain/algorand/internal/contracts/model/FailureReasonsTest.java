package dev.mallard.chain.algorand.internal.contracts.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.internal.app.SystemPayloads;
import dev.mallard.chain.algorand.internal.app.TestRecipient;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

class FailureReasonsTest {
  @Test
  void plainTextAndItsSolidityErrorGiveTheSameResults() {
    for (String text : List.of("no", "the amount has too many decimals")) {
      Bytes error = SystemPayloads.error(text);
      for (Bytes reason : List.of(TestRecipient.utf8(text), error)) {
        assertEquals(text, FailureReasons.text(reason));
        assertEquals(error, FailureReasons.revertData(reason));
      }
    }
  }

  @Test
  void textSurvivesItsEncodingWithoutControlCharacters() {
    for (String text : List.of("", "zu spät", "x".repeat(33))) {
      assertEquals(text, FailureReasons.text(FailureReasons.revertData(TestRecipient.utf8(text))));
    }
    assertEquals("a?b", FailureReasons.text(SystemPayloads.error("a\nb")));
  }

  @Test
  void otherBinaryDataStaysUnchanged() {
    Bytes error = SystemPayloads.error("no");
    Bytes hugeLength = Bytes.concatenate(error.slice(0, 36), Bytes.repeat((byte) 0xff, 64));
    for (Bytes reason :
        List.of(
            Bytes.of(0xff), Bytes.of(0x1b), error.slice(0, 68), error.slice(0, 69), hugeLength)) {
      assertEquals(reason.toHexString(), FailureReasons.text(reason));
      assertEquals(reason, FailureReasons.revertData(reason));
    }
  }
}
