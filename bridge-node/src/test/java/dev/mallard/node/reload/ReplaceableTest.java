package dev.mallard.node.reload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReplaceableTest {
  private final List<Whole> closed = new ArrayList<>();
  private final Replaceable<Whole> replaceable = new Replaceable<>(new Named("first"), closed::add);
  private final View<Whole> view = replaceable.view();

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

  @ParameterizedTest
  @ValueSource(
      classes = {
        BridgeSignerView.class,
        ChainConnectorView.class,
        ChainConnectorView.ChainHistoryView.class,
        ChainConnectorView.DeliverySubmitterView.class,
        ChainConnectorView.LieReportView.class,
        ChainConnectorView.RoutineWorkView.class,
        ChainConnectorView.ValidatorDutiesView.class,
        ValidatorListView.class
      })
  void aViewAlsoPassesOnTheDefaultMethods(Class<?> type) {
    assertEquals(List.of(), Stream.of(type.getMethods()).filter(Method::isDefault).toList());
  }

  @Test
  void partsAndTheirSuccessorsFollowAReplacement() {
    View<Part> part = view.optionalPart(whole -> whole.part("x")).orElseThrow();
    View<Part> successor = part.successor(old -> Optional.of(old.successor())).orElseThrow();
    assertEquals("x of first again", successor.get(Part::name));

    replaceable.replace(new Named("second"));
    assertEquals("x of second", part.get(Part::name));
    assertEquals("x of second", successor.get(Part::name));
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
    assertSame(failure, assertThrows(IOException.class, () -> view.run(whole -> whole.run(work))));
    assertEquals(List.of(new Named("first")), closed);
  }
}
