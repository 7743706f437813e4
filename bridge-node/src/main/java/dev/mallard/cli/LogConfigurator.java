package dev.mallard.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.util.OptionHelper;
import java.net.URL;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sets up the default log in code, because Logback's XML interpreter slows down every start. An
 * operator's own file, as named by {@code -Dlogback.configurationFile}, is left to Logback.
 */
@ConfiguratorRank(ConfiguratorRank.NOMINAL)
public final class LogConfigurator extends DefaultJoranConfigurator {
  @Override
  public ExecutionStatus configure(LoggerContext loggers) {
    if (!isShipped(performMultiStepConfigurationFileSearch(/* updateStatus= */ false))) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    applyDefaults(loggers);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /** Returns whether a file is the {@code logback.xml} in the same jar as this class. */
  private static boolean isShipped(@Nullable URL file) {
    String path = "/" + LogConfigurator.class.getName().replace('.', '/') + ".class";
    String own = String.valueOf(LogConfigurator.class.getResource(path));
    return file != null && file.toString().equals(own.replace(path, "/logback.xml"));
  }

  static void applyDefaults(LoggerContext loggers) {
    LogEncoder encoder = new LogEncoder();
    encoder.setContext(loggers);
    encoder.setFormat(variable(loggers, "MALLARD_LOG_FORMAT", "text"));
    encoder.start();

    ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
    console.setContext(loggers);
    console.setName("STDERR");
    // A command's result on standard output must stay clean.
    console.setTarget("System.err");
    console.setEncoder(encoder);
    console.start();

    Logger root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.WARN);
    root.addAppender(console);
    String level = variable(loggers, "MALLARD_LOG_LEVEL", "INFO");
    if (!level.isBlank()) {
      loggers.getLogger("dev.mallard").setLevel(Level.toLevel(level));
    }
    // Vert.x warns of each connection to etcd that closes. That is noise, because the failed call
    // reports the cause.
    loggers.getLogger("io.vertx.core.http.impl.HttpClientConnection").setLevel(Level.OFF);
    // Netty warns of a missing name server or hardware address, which would clutter every
    // command's output. A failed look-up is still reported.
    loggers.getLogger("io.netty.resolver.dns").setLevel(Level.ERROR);
    loggers.getLogger("io.netty.util.internal.MacAddressUtil").setLevel(Level.ERROR);
  }

  /** Reads a system property or an environment variable, as Logback's files do. */
  private static String variable(LoggerContext loggers, String name, String fallback) {
    return Objects.requireNonNullElse(OptionHelper.propertyLookup(name, loggers, null), fallback);
  }
}
