package dev.mallard.testnet.attack;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * One way to harm a node.
 *
 * @param what it does, as the rest of a sentence that begins with who does it
 */
public record Attack(String name, Attacker attacker, String what, Deed deed) {
  /** Who can do it. */
  public enum Attacker {
    /** Reaches the peer port, and has no key that anybody knows. */
    STRANGER("a third party"),
    /** Reaches the REST port, without a token. */
    CLIENT("a REST client"),
    /** One validator of each side, with its real keys: its own node is stopped meanwhile. */
    VALIDATOR("a validator"),
    /** Has an account and a balance. */
    ACCOUNT("an account");

    private final String words;

    Attacker(String words) {
      this.words = words;
    }

    /** For sentences. */
    public String words() {
      return words;
    }
  }

  /** The harm itself. */
  @FunctionalInterface
  interface Deed {
    /** Goes on until the scene is over, or ends by itself. */
    void run(Scene scene) throws IOException;
  }

  /** Every attack there is, by who does it. */
  public static List<Attack> all() {
    return Stream.of(
            StrangerAttacks.all(),
            ClientAttacks.all(),
            ValidatorAttacks.all(),
            AccountAttacks.all())
        .flatMap(List::stream)
        .toList();
  }

  /** The sentence that says what it is. */
  public String sentence() {
    return attacker.words() + " " + what;
  }
}
