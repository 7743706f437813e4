package dev.mallard.operations.evm.port;

import static dev.mallard.operations.evm.port.EvmDeployment.number;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.contracts.Inbox;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.TrustReader;
import dev.mallard.operations.evm.deploy.ChainCapacity;
import dev.mallard.operations.evm.price.GasHistory;
import dev.mallard.operations.evm.price.MessageGas;
import dev.mallard.operations.evm.transfer.MessageQuote;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.InboxPort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.connect.SourceLimits;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.price.GasCosts;
import dev.mallard.operations.family.model.price.GasNeeds;
import dev.mallard.operations.family.model.trust.SetHistory;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.operations.family.model.trust.TrustedSet;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.Log;

/** Reads the Inbox of an EVM chain. */
record EvmInbox(DeployedChain chain) implements InboxPort {
  /**
   * The gas that the Outbox charges for each signature of a certificate, its {@code SIGNER_GAS}.
   */
  private static final long SIGNER_GAS = 4_400;

  @Override
  public InboxStream stream(RsmId source) throws IOException {
    return chain.inboxStream(source);
  }

  @Override
  public Optional<TrustedSet> trustedSet(RsmId source) throws IOException {
    InboxReader inbox = chain.inboxReader();
    BigInteger remote = number(source);
    for (int read = 0; read < TrustedSet.READS_MAX; read++) {
      InboxStream stream = stream(source);
      if (!stream.isConnected()) {
        return Optional.empty();
      }
      BigInteger epoch = stream.epoch();
      BigInteger end = chain.read(inbox.tableEnd(remote));
      // The epoch is read again: if the Inbox has switched to another validator set meanwhile, the
      // expiry may belong to that set.
      if (chain.read(inbox.stream(remote)).epoch().equals(epoch)) {
        return Optional.of(new TrustedSet(epoch, end, chain.read(inbox.stakeTable(remote, epoch))));
      }
    }
    throw TrustedSet.keepsChanging(chain.id());
  }

  /**
   * Finds nothing, because an EVM Inbox can accept any source whose bundles fit its transactions,
   * which {@link #fit} checks.
   */
  @Override
  public List<Finding> checkSource(Deployment source) {
    return List.of();
  }

  @Override
  public BundleLimits fit(SourceLimits source) throws IOException {
    return ChainCapacity.fit(source, chain.chain());
  }

  @Override
  public GasCosts gasCosts() throws IOException {
    return new GasCosts(chain.chain().feePerGasWithMinimum(), BigInteger.ZERO, SIGNER_GAS);
  }

  @Override
  public GasNeeds gasNeedsAhead() throws IOException {
    return MessageGas.needs(chain.chain().stateGasAhead());
  }

  @Override
  public BigInteger gasPrice() throws IOException {
    return GasHistory.present(chain);
  }

  @Override
  public Optional<BigInteger> medianGasPrice(Duration period) throws IOException {
    return GasHistory.median(chain, period);
  }

  @Override
  public boolean isCapped(RsmId source, TrustedSet held, long genuineEnd) throws IOException {
    if (!chain.version().has(ContractsFeature.REWIND)) {
      return false;
    }
    String missing =
        chain.rpcLabel() + " lacks the log of a validator set's arrival: use one that keeps logs";
    Log arrival =
        chain
            .events(chain.file().inbox(), Inbox.TABLETAKENUP_EVENT, number(source))
            .newest()
            .orElseThrow(() -> new IOException(missing));
    BigInteger longest = chain.read(chain.inboxReader().tableSecondsMax(number(source)));
    BigInteger arrivedAt =
        BigInteger.valueOf(chain.chain().timeOf(arrival.getBlockNumber().longValueExact()));
    return held.end().equals(arrivedAt.add(longest));
  }

  @Override
  public SetHistory setHistory(RsmId source) throws IOException {
    if (!chain.version().has(ContractsFeature.REWIND)) {
      return new SetHistory(Optional.empty(), Optional.empty());
    }
    BigInteger usual = chain.read(chain.inboxReader().usualTableSecondsMax());
    return new SetHistory(
        Optional.of(chain.read(chain.inboxReader().tableSecondsMax(number(source))))
            .filter(cap -> cap.compareTo(usual) > 0),
        Optional.of(
            BigInteger.valueOf(
                chain.read(chain.inboxReader().recoveryOf(number(source))).replacements())));
  }

  @Override
  public boolean paysAfterExpiry() throws IOException {
    return !chain.version().has(ContractsFeature.EXPIRY_STOPS_RETRIES);
  }

  @Override
  public boolean needsPermanentPause(RsmId source) throws IOException {
    return !chain.version().has(ContractsFeature.REWIND) && chain.carriesTokens(number(source));
  }

  @Override
  public SetTrust trust(RsmId remote) throws IOException {
    return TrustReader.read(chain, remote);
  }

  @Override
  public List<Finding> checkDelivery(QuoteRequest.OfMessage message, ChainDescriptor source)
      throws IOException {
    return MessageQuote.delivery(message, chain, source);
  }
}
