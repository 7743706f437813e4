package dev.mallard.node.reload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ReplaceableTest {
  private final List<Whole> closed = new ArrayList<>();
  private final Replaceable<Whole> replaceable =
      new Replaceable<>(new Named("first"), closed::add, List.of(Part.class));
  private final Whole view = replaceable.view(Whole.class);

  public interface Whole {
    Optional<Part> part(String label);

    default void run(Work work) throws IOException {
      work.run();
    }
  }

  public interface Work {
    void run() throws IOException;
  }

  public interface Part {
    String name();

    default Part successor() {
      return () -> name() + " again";
    }
  }

  private record Named(String name) implements Whole {
    @Override
    public Optional<Part> part(String label) {
      return Optional.of(() -> label + " of " + name);
    }
  }

  @Test
  void partsAndTheirSuccessorsFollowAReplacement() {
    Part part = view.part("x").orElseThrow();
    Part successor = part.successor();
    assertEquals("x of first again", successor.name());

    replaceable.replace(new Named("second"));
    assertEquals("x of second", part.name());
    assertEquals("x of second", successor.name());
    assertEquals(0, List.of(part).indexOf(part));
    assertNotEquals(part, successor);
  }

  @Test
  void aReplacedObjectIsClosedAfterItsLastCallEvenIfThatFails() {
    IOException failure = new IOException("the call's own error");
    Work work =
        () -> {
          replaceable.replace(new Named("second"));
          assertEquals(List.of(), closed);
          throw failure;
        };
    assertSame(failure, assertThrows(IOException.class, () -> view.run(work)));
    assertEquals(List.of(new Named("first")), closed);
  }
}
