package dev.mallard.testnet.scenarios.attack;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A named attack on the nodes of a local network.
 *
 * @param description what the attacker does, as a verb phrase such as "sends forged bundles"
 */
public record Attack(String name, Attacker attacker, String description, Action action) {
  /** The kind of actor that can mount an attack. */
  public enum Attacker {
    /** A third party that can reach the peer port but holds no validator key. */
    STRANGER("a third party"),
    /** A client that can reach the REST port but has no API access token. */
    CLIENT("a REST client"),
    /**
     * A Byzantine validator on each chain that can tolerate one. The attacker uses the real keys of
     * a validator whose node is stopped during the attack.
     */
    VALIDATOR("a validator"),
    /** The holder of a funded account on a chain. */
    ACCOUNT("an account");

    private final String label;

    Attacker(String label) {
      this.label = label;
    }

    /** Returns the actor as the subject of a sentence, such as "a REST client". */
    public String label() {
      return label;
    }
  }

  /** The code that carries out an attack. */
  @FunctionalInterface
  interface Action {
    /** Runs or starts the attack, which lasts until it completes or its context is closed. */
    void run(AttackContext context) throws IOException;
  }

  /** Returns all attacks, grouped by attacker. */
  public static List<Attack> all() {
    return Stream.of(
            UnauthenticatedAttacks.all(),
            ClientAttacks.all(),
            ValidatorAttacks.all(),
            AccountAttacks.all())
        .flatMap(List::stream)
        .toList();
  }

  /** Returns a one-sentence description of the attacker and the attack. */
  public String sentence() {
    return attacker.label() + " " + description;
  }
}
