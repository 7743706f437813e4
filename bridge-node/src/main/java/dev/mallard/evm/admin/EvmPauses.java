package dev.mallard.evm.admin;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.chain.Step;
import dev.mallard.family.pause.Part;
import dev.mallard.family.pause.PauseSession;
import dev.mallard.family.pause.PauseSwitch;
import dev.mallard.family.pause.Pauses;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** Pauses on EVM chains, where each contract has its own switch. */
public final class EvmPauses implements Pauses {
  @Override
  public boolean hasSeparateSwitches() {
    return true;
  }

  @Override
  public PauseSession open(ChainDescriptor chain, AccountKey key) throws IOException {
    ChainFile file = (ChainFile) chain;
    ChainClient client = ChainClient.connectChecked(file);
    try {
      return new Session(
          new WritableChain(file, client, Wallet.openOrReadOnly(client, key)), new ArrayList<>());
    } catch (IOException unreadable) {
      client.close();
      throw unreadable;
    }
  }

  private record Session(WritableChain deployment, List<Step> steps) implements PauseSession {
    @Override
    public List<PauseSwitch> switches(List<Part> parts) throws IOException {
      List<PauseSwitch> switches = new ArrayList<>();
      for (BigInteger remote : ContractViews.destinations(deployment.outbox())) {
        parts.forEach(
            part -> switches.add(new EvmPauseSwitch(deployment, part, remote, steps::add)));
      }
      return switches;
    }

    @Override
    public Plan plan() {
      return deployment.plan(steps);
    }

    @Override
    public void close() {
      deployment.chain().close();
    }
  }
}
