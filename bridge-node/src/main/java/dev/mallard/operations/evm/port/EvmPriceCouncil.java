package dev.mallard.operations.evm.port;

import dev.mallard.chain.evm.internal.contracts.CouncilReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.price.OutboxTerms;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceCouncil;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Reads a council's proposals for the message price of one stream, and encodes the calls that
 * propose, approve and execute them.
 */
record EvmPriceCouncil(DeployedChain chain, BridgeAddress council, RsmId destination)
    implements PriceCouncil.Calls {
  /** Returns empty unless a council of the chain's validators administers the Outbox. */
  static Optional<PriceCouncil> read(DeployedChain chain, RsmId destination, BridgeAddress key)
      throws IOException {
    CouncilReader reader = new CouncilReader(chain.read(chain.outboxReader().admin()));
    String admin = reader.contract().toHex();
    Optional<CouncilReader> council = chain.council(admin);
    Optional<CouncilClient> client = CouncilClient.at(chain, admin);
    if (council.isEmpty() || client.isEmpty()) {
      return Optional.empty();
    }
    List<PriceCouncil.Proposal> open = new ArrayList<>();
    for (CouncilClient.Pending one :
        client.get().pending(call -> call.setsPriceTo(destination), Optional.of(key))) {
      List<String> arguments = one.invocation().arguments();
      BigInteger messageGas = new BigInteger(arguments.get(2));
      open.add(
          new PriceCouncil.Proposal(
              one.id(),
              new Price(
                  new BigInteger(arguments.get(1)),
                  messageGas.min(BigInteger.valueOf(Long.MAX_VALUE)).longValue()),
              Optional.of(chain.read(reader.proposal(one.id())).readyAt())
                  .filter(time -> time.signum() > 0)
                  .map(ChainTime::instant),
              chain.read(reader.agrees(one.id(), key))));
    }
    return Optional.of(
        new PriceCouncil(
            reader.contract(), open, new EvmPriceCouncil(chain, reader.contract(), destination)));
  }

  @Override
  public Bytes propose(Price price) {
    Bytes call = OutboxTerms.setPrice(chain, EvmDeployment.number(destination), price).bytes();
    return EncodedCall.toCouncil(
            council, contract -> contract.propose(chain.file().outbox().toHex(), call.toArray()))
        .bytes();
  }

  @Override
  public Bytes approve(long proposal, boolean agrees) {
    return EncodedCall.toCouncil(
            council, contract -> contract.approve(BigInteger.valueOf(proposal), agrees))
        .bytes();
  }

  @Override
  public Bytes execute(long proposal) {
    return EncodedCall.toCouncil(council, contract -> contract.make(BigInteger.valueOf(proposal)))
        .bytes();
  }
}
