package dev.mallard.cli;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import dev.mallard.chain.Printable;
import dev.mallard.cli.common.AsciiJson;
import java.nio.charset.StandardCharsets;

/**
 * The encoder of the default log. It writes plain text or Logback's JSON lines. Log messages quote
 * untrusted text from chains and peers, so in neither format can a message emit a control character
 * or start a new line.
 */
public final class LogEncoder extends EncoderBase<ILoggingEvent> {
  private static final String PATTERN =
      "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level %logger{0} [%thread] %msg %kvp%nopex";

  private final PatternLayout text = new PatternLayout();
  private final JsonEncoder json = new JsonEncoder();
  private boolean isJson;

  /** Selects JSON lines if the format is {@code json}, and plain text for any other value. */
  public void setFormat(String format) {
    isJson = "json".equalsIgnoreCase(format.strip());
  }

  @Override
  public void start() {
    text.setContext(getContext());
    text.setPattern(PATTERN);
    text.start();
    json.setContext(getContext());
    json.setWithSequenceNumber(false);
    json.setWithNanoseconds(false);
    json.setWithContext(false);
    json.setWithMDC(false);
    json.setWithMessage(false);
    json.setWithArguments(false);
    json.setWithFormattedMessage(true);
    json.start();
    super.start();
  }

  @Override
  public byte[] encode(ILoggingEvent event) {
    String lines =
        isJson
            ? AsciiJson.of(new String(json.encode(event), StandardCharsets.UTF_8))
            : plain(event);
    return lines.getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Formats an event as one line, followed by its stack trace, if any, with every line indented.
   */
  private String plain(ILoggingEvent event) {
    StringBuilder lines = new StringBuilder(Printable.of(text.doLayout(event))).append('\n');
    IThrowableProxy failure = event.getThrowableProxy();
    if (failure != null) {
      ThrowableProxyUtil.asString(failure)
          .lines()
          .forEach(line ->
              lines.append('\t').append(Printable.of(line.replace("\t", "  "))).append('\n'));
    }
    return lines.toString();
  }

  @Override
  public byte[] headerBytes() {
    return new byte[0];
  }

  @Override
  public byte[] footerBytes() {
    return new byte[0];
  }
}
