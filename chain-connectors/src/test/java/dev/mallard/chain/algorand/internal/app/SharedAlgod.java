package dev.mallard.chain.algorand.internal.app;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives tests a {@link DevAlgod} parameter. All tests of a run share one, and each deploys its own
 * bridge.
 */
public final class SharedAlgod implements ParameterResolver {
  private record Running(DevAlgod algod, Path folder) implements AutoCloseable {
    static Running start() {
      try {
        Path folder = Files.createTempDirectory("algod");
        return new Running(DevAlgod.start(folder), folder);
      } catch (IOException e) {
        throw new ParameterResolutionException("algod did not start", e);
      }
    }

    @Override
    public void close() throws IOException {
      algod.close();
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == DevAlgod.class;
  }

  @Override
  public DevAlgod resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return context
        .getRoot()
        .getStore(ExtensionContext.Namespace.GLOBAL)
        .computeIfAbsent(Running.class, key -> Running.start(), Running.class)
        .algod();
  }
}
