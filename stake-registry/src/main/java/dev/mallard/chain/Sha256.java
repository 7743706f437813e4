package dev.mallard.chain;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Gives access to the JDK's SHA-256 without a checked exception. */
public final class Sha256 {
  private Sha256() {}

  public static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java runtime lacks SHA-256", e);
    }
  }
}
