package dev.mallard.operations.flow.connect;

import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.FakePorts;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;

/**
 * Runs {@code connect --wait} on fake chains as a coroutine with its own clock. It stops at every
 * prompt, after every transaction and at every pause, so that a test controls the interleaving.
 */
final class FakeAdministrator implements Dialog, AutoCloseable {
  final List<String> lines = new ArrayList<>();
  ConnectionTerms terms = FakeTerms.of(Optional.of(BigDecimal.ONE), Set.of(), true);

  /** The run's result or exception, or empty while it runs. */
  String end = "";

  Hook onRequest = () -> {};
  int requests;
  boolean approves = true;
  Instant now = Instant.EPOCH;

  private final FakeChain own;
  private final List<FakeChain> chains;
  private final Semaphore mayRun = new Semaphore(0);
  private final Semaphore hasStopped = new Semaphore(0);
  private boolean isKilled;

  /** Runs before each request to a chain. */
  interface Hook {
    void run() throws IOException;
  }

  FakeAdministrator(FakeChain own, List<FakeChain> chains) {
    this.own = own;
    this.chains = chains;
    Thread.ofPlatform().daemon().start(this::run);
  }

  /**
   * Lets the command run until it has passed the given number of stopping points (prompts,
   * transactions and pauses), or has ended.
   */
  void advance(int stops) {
    for (int stop = 0; stop < stops && end.isEmpty(); stop++) {
      mayRun.release();
      hasStopped.acquireUninterruptibly();
    }
  }

  long count(String text) {
    return lines.stream().filter(line -> line.contains(text)).count();
  }

  /** Kills the run where it is. */
  @Override
  public void close() {
    isKilled = true;
    advance(1);
  }

  @Override
  public void println(String line) {
    lines.add(line);
  }

  @Override
  public Result execute(List<? extends Plan> plans) throws IOException {
    for (Plan plan : plans) {
      Plan remaining = plan.remaining();
      if (!remaining.descriptions().isEmpty()) {
        stop();
        if (!approves) {
          return Result.REFUSED;
        }
        Unrecorded.run(remaining, _ -> stop());
      }
    }
    return Result.DONE;
  }

  private void run() {
    String result = "crashed";
    try {
      resume();
      WaitProgress wait =
          new WaitProgress(
              Duration.ofHours(2),
              lines::add,
              () -> now,
              time -> {
                now = now.plus(time);
                stop();
              });
      result =
          new WaitingConnection(
                  () -> open(chains.getFirst()),
                  () -> open(chains.getLast()),
                  BridgeKey.of(SignatureSchemes.fastest(), Validators.key(1).exportPrivateKey()),
                  terms,
                  this)
              .run(wait)
              .name();
    } catch (IOException | IllegalStateException failure) {
      result = failure.toString();
    } finally {
      end = result;
      hasStopped.release();
    }
  }

  private void stop() {
    hasStopped.release();
    resume();
  }

  private void resume() {
    mayRun.acquireUninterruptibly();
    if (isKilled) {
      throw new IllegalStateException("killed");
    }
  }

  /** Returns a chain as this administrator sees it. */
  private Deployment open(FakeChain chain) {
    Hook counting =
        () -> {
          requests++;
          onRequest.run();
        };
    return FakePorts.of(Deployment.class, counting::run, new Role(chain, own), chain, chain.tokens);
  }

  /** Gives an administrator the role only on its own chain. */
  record Role(FakeChain chain, FakeChain own) {
    public boolean isAdmin() {
      return chain.equals(own) && chain.isAdmin;
    }
  }
}
