package dev.mallard.cli.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class ClassListTest {
  private static final String SAMPLE = Sample.class.getName().replace('.', '/');

  static final class Sample {
    Supplier<String> used(int number) {
      return () -> "used " + number;
    }

    Supplier<String> unused() {
      return () -> "unused";
    }
  }

  @Test
  void refusesTheRecordingOfAKilledJvm() {
    assertThrows(IOException.class, () -> new ClassList().addRecording(List.of("a/Type id: 1")));
  }

  @Test
  void linksOnlyTheListedMethodsAndIgnoresNamesThatAreGone() throws IOException {
    ClassList list = new ClassList();
    list.add(List.of("# a comment", "no/such/Type run", SAMPLE + " used lambda$used removed"));
    List<String> forJvm = list.forJvm(ClassLoader.getSystemClassLoader());
    assertEquals(2, forJvm.size(), forJvm::toString);
    assertEquals(SAMPLE, forJvm.getFirst());

    ClassList recorded = new ClassList();
    recorded.addRecording(List.of("# a comment", "a/Type id: 1", forJvm.getLast()));
    assertEquals(
        List.of("a/Type", SAMPLE + " lambda$used used"),
        recorded.lines().stream().skip(1).toList());
  }
}
