package dev.mallard.operations.flow.recover;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.pause.Pause;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The switch with which the guardian pauses one contract's traffic with one remote chain. */
public record PauseSwitch(Deployment chain, Part part, BigInteger remote) {
  /** Returns the switches that stop the given parts, for each connected chain. */
  public static List<PauseSwitch> all(Deployment chain, List<Part> parts) throws IOException {
    List<PauseSwitch> switches = new ArrayList<>();
    for (BigInteger remote : chain.outbox().destinations()) {
      chain
          .switches(parts, remote)
          .forEach(part -> switches.add(new PauseSwitch(chain, part, remote)));
    }
    return switches;
  }

  /** Returns whether a pause keeps delayed payouts from being released. */
  public boolean holdsPayouts() {
    return part == Part.TOKEN_BRIDGE;
  }

  public Pause read() throws IOException {
    return chain.pause(part, remote);
  }

  /** Describes the switch's current state. */
  public String state() throws IOException {
    Pause pause = read();
    String verb = pause.isPaused() ? " is paused" : " is not paused";
    String clause =
        chain.family().pausedWith(Set.of(part)).size() == 1
            ? "The " + part + " of " + chain.label() + verb + " for " + chainLabel(remote)
            : "The traffic of " + chain.label() + " with " + chainLabel(remote) + verb;
    String end = pause.until().map(time -> " until " + time).orElse(", for at most 7 days");
    return clause
        + (pause.isPaused() ? end : "")
        + "."
        + pause.heldUntil().map(time -> " Payouts are held until " + time + ".").orElse("");
  }
}
