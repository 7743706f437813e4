package dev.mallard.testnet.harness;

import dev.mallard.operations.family.Families;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes the choices that the set-up commands require, for tests that are about something else. */
public final class Choices {
  private Choices() {}

  /**
   * Completes a {@code connect} command with the choices that it lacks: equal native tokens, a
   * limit of 1,000 tokens, all keys that have registered so far, and the short delays of test
   * deployments.
   */
  public static String[] complete(String... command) {
    List<String> words = new ArrayList<>(List.of(command));
    if (lacks(words, "--coin-value.*")) {
      words.add("--coin-value=1");
    }
    if (lacks(words, "--limit(=[^=]*)?|--no-limit")) {
      words.add("--limit=1000");
    }
    if (lacks(words, "--admit.*")) {
      words.addAll(admitAll(command));
    }
    words.add("--accept=shortened-delay");
    return words.toArray(String[]::new);
  }

  /** Returns the options that admit all candidates of the chain files among the words. */
  public static List<String> admitAll(String... words) {
    return Stream.of(words)
        .filter(word -> word.endsWith(".toml"))
        .flatMap(file -> admitOptions(Path.of(file)).stream())
        .toList();
  }

  private static List<String> admitOptions(Path file) {
    try {
      return RegisteredKeys.admitOptions(file);
    } catch (IOException unusable) {
      // The command under test must report this.
      return List.of();
    }
  }

  /** Returns the options that admit test accounts, each after a space. */
  public static String admit(int... accounts) {
    return IntStream.of(accounts)
        .mapToObj(account -> " --admit " + Accounts.address(account))
        .collect(Collectors.joining());
  }

  /** Returns the option with which a validator signs from the RPC of a test's own chain file. */
  public static String rpc(Path chainFile) throws IOException {
    return "--rpc=" + Families.read(chainFile).rpc();
  }

  private static boolean lacks(List<String> words, String pattern) {
    return words.stream().noneMatch(word -> word.matches(pattern));
  }
}
