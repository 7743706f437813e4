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
   * Adds the required options that a {@code connect} command lacks. They give both native tokens
   * the same value, set a rate limit of 1,000 tokens, admit all validators that have registered so
   * far, and accept the short delays of test deployments.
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

  /**
   * Returns the {@code --admit} options for all validators that have registered on the chains whose
   * files are among the given arguments.
   */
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
      // The chain file is unusable. Leave it to the command under test to report that.
      return List.of();
    }
  }

  /** Returns the options that admit test accounts, each after a space. */
  public static String admit(int... accounts) {
    return IntStream.of(accounts)
        .mapToObj(account -> " --admit " + Accounts.address(account))
        .collect(Collectors.joining());
  }

  /**
   * Returns the {@code --rpc} option that makes a validator use the RPC named in a test's chain
   * file.
   */
  public static String rpc(Path chainFile) throws IOException {
    return "--rpc=" + Families.read(chainFile).rpc();
  }

  private static boolean lacks(List<String> words, String pattern) {
    return words.stream().noneMatch(word -> word.matches(pattern));
  }
}
