package dev.mallard.picsou.internal.net;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Captures the lines that a class logs at level INFO and above. */
public final class LogLines implements AutoCloseable {
  private final Logger logger;
  private final Level levelBefore;
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

  /** Starts capturing the given class's log, and keeps it off the console until {@link #close}. */
  public LogLines(Class<?> writer) {
    this(writer.getName());
  }

  /** Starts capturing the named logger and the loggers below it. */
  public LogLines(String loggerName) {
    logger = (Logger) LoggerFactory.getLogger(loggerName);
    levelBefore = logger.getLevel();
    lines.start();
    logger.setLevel(Level.INFO);
    logger.setAdditive(false);
    logger.addAppender(lines);
  }

  /** Returns the lines captured so far, each prefixed with its level. */
  public List<String> written() {
    return List.copyOf(lines.list).stream()
        .map(line -> line.getLevel() + " " + line.getFormattedMessage())
        .toList();
  }

  @Override
  public void close() {
    logger.detachAppender(lines);
    logger.setAdditive(true);
    logger.setLevel(levelBefore);
  }
}
