package dev.mallard.text;

/** Writes a count with its noun. */
public final class Plural {
  private Plural() {}

  /** Returns "1 day" or "2 days". The noun must form its plural with an s. */
  public static String of(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
