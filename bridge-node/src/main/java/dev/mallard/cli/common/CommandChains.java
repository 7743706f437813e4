package dev.mallard.cli.common;

import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.flow.send.EarlierRuns;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import picocli.CommandLine;

/** Holds the single {@link Chains} of each running command, which its mixins share. */
public final class CommandChains {
  private static final Map<CommandLine, Chains> RUNNING = new ConcurrentHashMap<>();

  private CommandChains() {}

  /**
   * Sets up the chain connections of a command that sends transactions, before the command runs.
   * When the command opens an account, they first finish that account's pending transactions from
   * earlier runs.
   */
  public static void open(CommandLine command, EarlierRuns earlier) {
    close(command);
    RUNNING.put(command, new Chains(Access.COMMAND, earlier));
  }

  static Chains of(CommandLine command) {
    return RUNNING.computeIfAbsent(command, _ -> new Chains(Access.COMMAND));
  }

  /** Closes the chains of a command that has ended. */
  public static void close(CommandLine command) {
    Optional.ofNullable(RUNNING.remove(command)).ifPresent(Chains::close);
  }
}
