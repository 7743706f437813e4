package dev.mallard.chain.algorand.internal.app;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.plan.GroupPlanner;
import dev.mallard.chain.algorand.internal.tx.Signer;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes32;

/** The three applications that carry a deployment's messages. Its Outbox names the TokenBridge. */
public record BridgeApps(OutboxClient outbox, InboxClient inbox, RegistryClient registry) {
  /** Algod appends one such text for each failed call, beginning with the innermost. */
  private static final Pattern FAILED_AT =
      Pattern.compile("Details: app=([0-9]{1,18}), pc=([0-9]{1,5})");

  public static BridgeApps of(long outbox, long inbox, long registry) {
    return new BridgeApps(
        new OutboxClient(outbox), new InboxClient(inbox), new RegistryClient(registry));
  }

  /**
   * Where a group failed.
   *
   * @param applicationId the innermost application that failed, which may be a recipient
   * @param check the message of the failed check, if the application is one of these three
   */
  public record Failure(long applicationId, Optional<String> check) {}

  /**
   * Returns a planner whose filler calls are allowed in every group, because they call the Inbox.
   */
  public GroupPlanner planner(Algod algod, Signer payer) {
    return new GroupPlanner(algod, payer, innerCalls -> inbox.pad(payer, innerCalls));
  }

  /**
   * Plans and sends the calls, waits for their block, and returns one result for each call.
   *
   * @throws AlgodException.Rejected with the {@linkplain #explain explained} reason, if they fail
   */
  public List<ExecutedTransaction> execute(Algod algod, Signer payer, List<Transaction> calls)
      throws AlgodException {
    return execute(algod, Optional.empty(), payer, calls);
  }

  /**
   * Executes the calls only on the network that has the given genesis hash, if one is given.
   *
   * @throws AlgodException.Rejected also if algod is on another network; nothing is signed then
   */
  public List<ExecutedTransaction> execute(
      Algod algod, Optional<Bytes32> genesisHash, Signer payer, List<Transaction> calls)
      throws AlgodException {
    try {
      return planner(algod, payer).execute(calls, genesisHash);
    } catch (AlgodException.Rejected e) {
      throw new AlgodException.Rejected(explain(algod, String.valueOf(e.getMessage())));
    }
  }

  /** Reads the TokenBridge's id, which is zero until the deployment is complete. */
  public long tokenBridge(Algod algod) throws AlgodException {
    return tokenBridge(algod.application(outbox.id()));
  }

  static long tokenBridge(Application outbox) {
    return outbox.uint64("token_bridge").orElse(0L);
  }

  /** Locates a failure by algod's reason. Returns empty if no application was running. */
  public Optional<Failure> failure(String reason) {
    return failure(reason, this::program);
  }

  /**
   * Returns a text such as "Inbox: the stream is paused", or algod's reason if no check of the
   * bridge failed.
   */
  public String explain(String reason) {
    return explain(reason, this::program);
  }

  /** Also explains a failure in the TokenBridge, whose id it reads if necessary. */
  public String explain(Algod algod, String reason) throws AlgodException {
    Optional<Long> other =
        failure(reason).map(Failure::applicationId).filter(id -> program(id).isEmpty());
    return other.isPresent() && other.get() == tokenBridge(algod)
        ? explain(reason, _ -> Optional.of(CompiledApp.TOKEN_BRIDGE))
        : explain(reason);
  }

  /** Explains a failure in any application whose program the function knows by its id. */
  public static String explain(String reason, LongFunction<Optional<CompiledApp>> programs) {
    return failure(reason, programs)
        .flatMap(failure ->
            failure
                .check()
                .map(check ->
                    programs.apply(failure.applicationId()).orElseThrow().name() + ": " + check))
        .orElse(reason);
  }

  /** Returns the program that an application of this deployment should have. */
  public Optional<CompiledApp> program(long id) {
    if (id == outbox.id()) {
      return Optional.of(CompiledApp.OUTBOX);
    }
    if (id == inbox.id()) {
      return Optional.of(CompiledApp.INBOX);
    }
    return id == registry.id() ? Optional.of(CompiledApp.REGISTRY) : Optional.empty();
  }

  private static Optional<Failure> failure(
      String reason, LongFunction<Optional<CompiledApp>> programs) {
    Matcher place = FAILED_AT.matcher(reason);
    if (!place.find()) {
      return Optional.empty();
    }
    long id = Long.parseLong(place.group(1));
    int pc = Integer.parseInt(place.group(2));
    // A program can also run out of budget at the position of a check.
    boolean isCheck =
        reason.contains("assert failed pc=" + pc) || reason.contains("err opcode executed");
    return Optional.of(
        new Failure(id, programs.apply(id).filter(app -> isCheck).flatMap(app -> app.errorAt(pc))));
  }
}
