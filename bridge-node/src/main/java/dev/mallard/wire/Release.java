package dev.mallard.wire;

import java.util.Optional;
import java.util.regex.Pattern;

/** The version of this program, as peers and operators see it. */
public final class Release {
  /** Peers choose this text, and it reaches logs and pages. */
  static final Pattern VERSION = Pattern.compile("[0-9A-Za-z.+_-]{1,64}");

  private Release() {}

  /** From the jar's manifest; "dev" where classes run without one. */
  public static String version() {
    return Optional.ofNullable(Release.class.getPackage().getImplementationVersion())
        .filter(VERSION.asMatchPredicate())
        .orElse("dev");
  }
}
