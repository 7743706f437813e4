package dev.mallard.app;

import dev.mallard.wire.Release;
import picocli.CommandLine.IVersionProvider;

/** What {@code --version} prints. */
final class NodeVersion implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {"mallard " + Release.version()};
  }
}
