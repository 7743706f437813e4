package dev.mallard.chain;

import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives each test class its own folder for the commands' transaction records, so that none uses the
 * home folder, even in an IDE. JUnit detects it in every module that uses these test classes.
 */
public final class TemporaryState implements BeforeAllCallback {
  @Override
  public void beforeAll(ExtensionContext context) {
    Path folder =
        Path.of(
            "target",
            "state",
            context.getRequiredTestClass().getSimpleName() + "-" + System.nanoTime());
    System.setProperty("mallard.state", folder.toAbsolutePath().toString());
  }
}
