package dev.mallard.algorand.node;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.token.AlgorandTokenView;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.AlgorandProvider;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.algorand.internal.token.Tickets;
import dev.mallard.chain.spi.Notation;
import dev.mallard.family.Families;
import dev.mallard.guide.ChainTraits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/** How Algorand differs in what a node shows and advises. */
final class AlgorandTraits implements ChainTraits {
  @Override
  public Optional<String> family() {
    return Optional.of(AlgorandProvider.FAMILY);
  }

  @Override
  public Notation notation() {
    return new AlgorandNotation();
  }

  @Override
  public String currency() {
    return AlgorandChain.ALGO.label();
  }

  @Override
  public boolean executesInAnyOrder() {
    return true;
  }

  @Override
  public boolean timestampsLagAfterHalt() {
    return true;
  }

  @Override
  public boolean hasRangeQueries() {
    return false;
  }

  @Override
  public boolean keepsFailedMessages() {
    return false;
  }

  @Override
  public int answeredBytesMax() {
    return Families.named(AlgorandProvider.FAMILY).orElseThrow().capabilities().answeredBytesMax();
  }

  @Override
  public boolean hasLongAccounts() {
    return true;
  }

  @Override
  public Optional<String> longAccount(Bytes account) {
    return Optional.of(account)
        .filter(bytes -> bytes.size() == Bytes32.SIZE)
        .map(bytes -> new Address(Bytes32.wrap(bytes)).toString());
  }

  @Override
  public Optional<BridgeAddress> payoutName(MessageId incoming) {
    return Optional.of(Tickets.ofArrival(incoming.stream().source(), incoming.index()));
  }

  @Override
  public Optional<String> assetId(BridgeAddress token) {
    return AlgorandTokenView.assetOf(token).stream().mapToObj(Long::toString).findFirst();
  }

  @Override
  public boolean pauseDelaysPayouts() {
    return false;
  }

  @Override
  public String rpcKey() {
    return "chain.algod-urls";
  }

  @Override
  public String unreachableRemedy() {
    return "start algod, or correct chain.algod-urls or chain.algod-token-file";
  }

  @Override
  public String noBlocksRemedy() {
    return "check with `goal node status` that algod is synced and the network produces blocks";
  }

  @Override
  public String expiryRemedy(RsmId remote) {
    return "this chain's administrator must register the current validator set: run"
        + (" `mallard council call Outbox.announceReplacement "
            + remote
            + "`, and after the notice")
        + (" `mallard council call Inbox.renewTable " + remote + "`");
  }
}
