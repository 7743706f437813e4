package dev.mallard.node.provider;

import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.spi.LedgerProvider;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.NavigableMap;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Wraps a plug-in's ledger to redact the URL's credentials from its name and errors, which reach
 * logs and REST. Exception causes are dropped too, because database drivers quote URLs.
 */
final class RedactedLedger implements Ledger {
  /**
   * Matches the secrets in a URL: the password of {@code user:password@} or {@code user/password@},
   * a lone {@code token@}, and the values of parameters such as {@code password=}.
   */
  private static final Pattern SECRET =
      Pattern.compile(
          "(?i)//(?:[^/@:]*:)?([^/@]+)@|:\\w+/([^/@]+)@|(?:pass|pwd|secret|token|key)\\w*=([^;&]+)");

  private final URI url;
  private final Ledger ledger;

  RedactedLedger(LedgerProvider provider, URI url) throws IOException {
    this.url = url;
    this.ledger = guarded(() -> provider.open(url));
  }

  @Override
  public String name() {
    return redacted(ledger.name());
  }

  @Override
  public long newest() throws IOException {
    return guarded(ledger::newest);
  }

  @Override
  public NavigableMap<Long, byte[]> read(long from, int blocksMax) throws IOException {
    return guarded(() -> ledger.read(from, blocksMax));
  }

  @Override
  public boolean append(long number, byte[] block) throws IOException {
    return guarded(() -> ledger.append(number, block));
  }

  @Override
  public void release(long first, long last) throws IOException {
    guarded(() -> {
      ledger.release(first, last);
      return true;
    });
  }

  @Override
  public void onAppended(Runnable hint) {
    ledger.onAppended(hint);
  }

  @Override
  public void close() {
    ledger.close();
  }

  @SuppressWarnings("UnusedException")
  private <T> T guarded(Callable<T> call) throws IOException {
    try {
      return call.call();
    } catch (IOException failed) {
      throw new IOException(redacted(String.valueOf(failed.getMessage())));
    } catch (Exception | LinkageError broken) {
      throw new IOException(redacted("the plug-in for " + url.getScheme() + ": failed: " + broken));
    }
  }

  private String redacted(String text) {
    String safe = text;
    for (Matcher found = SECRET.matcher(url.toString()); found.find(); ) {
      for (int group = 1; group <= found.groupCount(); group++) {
        String secret = found.group(group);
        if (secret != null) {
          String decoded = URLDecoder.decode(secret.replace("+", "%2B"), StandardCharsets.UTF_8);
          safe = safe.replace(secret, "***").replace(decoded, "***");
        }
      }
    }
    return safe;
  }
}
