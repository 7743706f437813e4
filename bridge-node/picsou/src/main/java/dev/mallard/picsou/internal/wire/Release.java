package dev.mallard.picsou.internal.wire;

import java.util.Optional;
import java.util.regex.Pattern;

/** The version of this program, as peers and operators see it. */
public final class Release {
  /**
   * The allowed form of a version string. It is strict because peers choose the text, which appears
   * in logs and the web UI.
   */
  static final Pattern VERSION = Pattern.compile("[0-9A-Za-z.+_-]{1,64}");

  private Release() {}

  /** Returns the version from the jar's manifest, or "dev" if there is no valid one. */
  public static String version() {
    return Optional.ofNullable(Release.class.getPackage().getImplementationVersion())
        .filter(VERSION.asMatchPredicate())
        .orElse("dev");
  }
}
