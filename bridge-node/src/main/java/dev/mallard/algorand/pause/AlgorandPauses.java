package dev.mallard.algorand.pause;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.chain.Step;
import dev.mallard.family.pause.Holds;
import dev.mallard.family.pause.Part;
import dev.mallard.family.pause.PauseSession;
import dev.mallard.family.pause.PauseSwitch;
import dev.mallard.family.pause.Pauses;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Pauses on Algorand, where one switch stops all traffic with a chain. */
public final class AlgorandPauses implements Pauses {
  @Override
  public boolean hasSeparateSwitches() {
    return false;
  }

  @Override
  public Optional<Holds> holds() {
    return Optional.of(new AlgorandHolds());
  }

  @Override
  public PauseSession open(ChainDescriptor file, AccountKey key) throws IOException {
    AlgorandChain chain = AlgorandChain.connect((AlgorandChainFile) file);
    return new Session(chain, chain.wallet(key), new ArrayList<>());
  }

  private record Session(AlgorandChain chain, AlgorandWallet wallet, List<Step> steps)
      implements PauseSession {
    @Override
    public List<PauseSwitch> switches(List<Part> parts) throws IOException {
      List<PauseSwitch> switches = new ArrayList<>();
      for (RsmId remote : chain.reader().globals().destinations()) {
        // A connection has no switch until the Inbox holds the remote validator set.
        if (chain.reader().source(remote).isPresent()) {
          switches.add(new AlgorandPauseSwitch(chain, wallet, remote, steps::add));
        }
      }
      return switches;
    }

    @Override
    public Plan plan() {
      return wallet.plan(chain.id().toString(), steps);
    }

    @Override
    public void close() {
      // An algod client holds no connection.
    }
  }
}
