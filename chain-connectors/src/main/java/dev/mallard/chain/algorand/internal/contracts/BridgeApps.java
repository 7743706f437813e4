package dev.mallard.chain.algorand.internal.contracts;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.RegistryClient;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Outbox, Inbox and StakeRegistry applications of a deployment. The id of the fourth
 * application, the TokenBridge, is read from the Outbox.
 */
public record BridgeApps(OutboxClient outbox, InboxClient inbox, RegistryClient registry) {
  /**
   * Matches the application and program counter in algod's error message. Algod appends one such
   * text for each failed call, beginning with the innermost.
   */
  private static final Pattern FAILED_AT =
      Pattern.compile("Details: app=([0-9]{1,18}), pc=([0-9]{1,5})");

  public static BridgeApps of(long outbox, long inbox, long registry) {
    return new BridgeApps(
        new OutboxClient(outbox), new InboxClient(inbox), new RegistryClient(registry));
  }

  /** Reads the TokenBridge's id, which is zero until the deployment is complete. */
  public long tokenBridge(Algod algod) throws AlgodException {
    return tokenBridge(algod.application(outbox.id()));
  }

  static long tokenBridge(Application outbox) {
    return outbox.uint64("token_bridge").orElse(0L);
  }

  /**
   * Translates algod's error message into a text such as "Inbox: the stream is paused". Returns the
   * message unchanged unless an assertion in a bridge application failed.
   */
  public String explain(Algod algod, String reason) throws AlgodException {
    return isCheck(reason) ? explain(reason, programs(algod.application(outbox.id()))) : reason;
  }

  /**
   * Translates algod's error message into the text of the failed assertion, if {@code programs}
   * returns a program for the failing application's id.
   */
  public static String explain(String reason, LongFunction<Optional<CompiledApp>> programs) {
    Matcher place = FAILED_AT.matcher(reason);
    if (!place.find() || !isCheck(reason)) {
      return reason;
    }
    int pc = Integer.parseInt(place.group(2));
    return programs
        .apply(Long.parseLong(place.group(1)))
        .flatMap(app -> app.errorAt(pc).map(check -> app.name() + ": " + check))
        .orElse(reason);
  }

  /** Returns whether an application is the Outbox, the Inbox or the StakeRegistry. */
  public boolean contains(long id) {
    return id == outbox.id() || id == inbox.id() || id == registry.id();
  }

  /**
   * Returns a function from each of the four applications' ids to the program that it should have.
   * The Outbox's program identifies the release. If it matches no release, the function always
   * returns empty.
   */
  public LongFunction<Optional<CompiledApp>> programs(Application deployedOutbox) {
    Map<Long, CompiledApp> programs = new HashMap<>();
    Generation.of(deployedOutbox)
        .ifPresent(generation -> {
          programs.put(tokenBridge(deployedOutbox), generation.tokenBridge());
          programs.put(registry.id(), generation.registry());
          programs.put(inbox.id(), generation.inbox());
          programs.put(outbox.id(), generation.outbox());
        });
    return id -> Optional.ofNullable(programs.get(id));
  }

  /**
   * Returns whether algod's error message reports a failed assertion. The program counter alone
   * does not show that, because a program can also run out of opcode budget at an assertion.
   */
  public static boolean isCheck(String reason) {
    Matcher place = FAILED_AT.matcher(reason);
    return place.find()
        && (reason.contains("assert failed pc=" + place.group(2))
            || reason.contains("err opcode executed"));
  }
}
