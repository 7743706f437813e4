package dev.mallard.testnet.harness;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.deploy.Safeguards;
import dev.mallard.operations.evm.transfer.TokenSender;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.BridgeDirectory.Token;
import dev.mallard.operations.family.model.guide.MessageDetails;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.operations.flow.guide.TransferQuote;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.state.NetworkState;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests, on two real chains, the quotes and contract information that a node serves to dapps. */
final class ChainGuideTest {
  private static final RsmId A = new RsmId(81);
  private static final RsmId B = new RsmId(82);
  private static final BigInteger UNITS = BigInteger.valueOf(1_000);
  private static final BridgeAddress FUNDED_ACCOUNT = account(1);

  /** An address without an owner, which is never used on chain. */
  private static final BridgeAddress UNUSED_ADDRESS =
      BridgeAddress.fromHex("0x00000000000000000000000000000000000bbbbb");

  @TempDir private Path temp = Path.of("");

  private static BridgeAddress account(int index) {
    return BridgeAddress.fromHex(Accounts.address(index));
  }

  private DevChain chain(RsmId id) throws IOException {
    return DevChain.start(temp, id.value(), 1, 8);
  }

  private static Deployment deploymentOn(DevChain chain, ChainClient client) throws IOException {
    Deployment.Member validator =
        new Deployment.Member(
            ValidatorKeys.generate(1, new SecureRandom()).getFirst(),
            BigInteger.TEN,
            new Endpoint("127.0.0.1", 700));
    return new Deployment(chain.localChain(), client, List.of(validator));
  }

  private static ChainFile file(RsmId id, URI rpc, NetworkState.Contracts contracts) {
    return new ChainFile(
        id,
        rpc,
        BridgeAddress.fromHex(contracts.outbox()),
        BridgeAddress.fromHex(contracts.inbox()),
        BridgeAddress.fromHex(contracts.registry()),
        BridgeAddress.fromHex(contracts.bridge()),
        contracts.deploymentBlock(),
        List.of(BridgeAddress.fromHex(contracts.token())));
  }

  private static TransferRequest transfer(
      BridgeAddress token, BigInteger amount, BridgeAddress recipient, long callGas) {
    return TransferRequest.of(A, B, token, amount)
        .withCall(callGas, Bytes.EMPTY)
        .withSender(AccountAddress.of(FUNDED_ACCOUNT))
        .withRecipient(AccountAddress.of(recipient));
  }

  private static List<String> remedies(ChainGuide service, QuoteRequest request)
      throws IOException {
    return service.quote(request).warnings().stream()
        .filter(warning -> warning.code().equals("balance"))
        .map(Finding::remedy)
        .toList();
  }

  private static QuoteRequest message(
      Optional<BridgeAddress> account, Optional<BridgeAddress> recipient) {
    return new QuoteRequest.OfMessage(A, B, 100_000, 0, 0, account, recipient);
  }

  private static List<String> codes(Quote quote) {
    return quote.warnings().stream().map(Finding::code).toList();
  }

  @Test
  void quotesMatchTheContractsBehaviour() throws IOException {
    List<ChainFile> files = new ArrayList<>();
    try (DevChain a = chain(A);
        DevChain b = chain(B);
        ChainClient source = ChainClient.connect(a.rpcUrl());
        ChainClient destination = ChainClient.connect(b.rpcUrl())) {
      List<NetworkState.Contracts> contracts =
          new BridgeSetup(step -> {}, Safeguards.DEFAULT.notice())
              .deploy(
                  List.of(deploymentOn(a, source), deploymentOn(b, destination)),
                  /* isHandedOver= */ true);
      files.add(file(A, a.rpcUrl(), contracts.get(0)));
      files.add(file(B, b.rpcUrl(), contracts.get(1)));
      try (ChainGuide service = ChainGuide.open(files)) {
        checkTokens(service);
        checkPrice(service, files, source);
        checkRecipients(service, files, contracts);
        // This check leaves an undelivered transfer, of which the guide's later quotes would warn.
        // It therefore follows the checks of those quotes.
        checkDetails(service, files, source);
        checkPause(files, source);
      }
      checkUnreachableChain(
          files.getFirst(), files.getLast().withRpc(URI.create("http://127.0.0.1:1")));
    }
  }

  private static void checkTokens(ChainGuide service) {
    waitForProcess(
        "the token list to be complete",
        Duration.ofMinutes(1),
        EXPENSIVE_POLL_INTERVAL,
        () -> service.deployment().isComplete());
    dev.mallard.operations.family.model.guide.BridgeDirectory deployment = service.deployment();
    assertEquals(
        List.of("C81", "T81", "C82", "T82"),
        deployment.tokens().stream().map(Token::symbol).toList());
    assertTrue(deployment.tokens().stream().allMatch(token -> token.at().size() == 2));
    assertTrue(deployment.abis().get("bridge").contains("\"send\""));
  }

  private static void checkPrice(ChainGuide service, List<ChainFile> files, ChainClient source)
      throws IOException {
    Quote nativeQuote = service.quote(transfer(BridgeAddress.ZERO, UNITS, UNUSED_ADDRESS, 0));
    assertEquals(List.of("recipient-without-gas"), codes(nativeQuote));
    TokenSender sender = new TokenSender(new DeployedChain(files.getFirst(), source));
    Quote.Price price = nativeQuote.price().orElseThrow();
    assertEquals(sender.fee(B, 0, 0), price.fee());
    assertEquals(price.fee().shiftLeft(1).add(UNITS), price.value());
    assertEquals(Optional.of(BigInteger.ZERO), nativeQuote.balanceThere());
    assertEquals(Optional.empty(), nativeQuote.allowance());
    BridgeAddress token = files.getFirst().tokens().getFirst();
    Quote tokenQuote = service.quote(transfer(token, UNITS, UNUSED_ADDRESS, 0));
    assertEquals(List.of("recipient-without-gas"), codes(tokenQuote));
    assertEquals(Optional.empty(), tokenQuote.gas());
    assertEquals(Optional.of(BigInteger.ZERO), tokenQuote.allowance());
    assertEquals(Optional.of(BigInteger.TEN.pow(24)), tokenQuote.balance());
    assertEquals(
        List.of("balance"),
        codes(service.quote(transfer(token, BigInteger.TEN.pow(25), FUNDED_ACCOUNT, 0))));
    assertEquals(
        List.of("Send less."),
        remedies(service, transfer(token, BigInteger.TEN.pow(25), UNUSED_ADDRESS, 0)));
    assertEquals(
        List.of("Send less, or fund the account; it also needs to pay for gas."),
        remedies(service, transfer(BridgeAddress.ZERO, BigInteger.TEN.pow(40), UNUSED_ADDRESS, 0)));
    AccountAddress unfunded = AccountAddress.of(UNUSED_ADDRESS);
    for (QuoteRequest lacksFee :
        List.of(
            transfer(token, BigInteger.ZERO, FUNDED_ACCOUNT, 0).withSender(unfunded),
            transfer(BridgeAddress.ZERO, UNITS, FUNDED_ACCOUNT, 0).withSender(unfunded),
            message(Optional.of(UNUSED_ADDRESS), Optional.empty()))) {
      assertEquals(
          List.of("Fund the account; it also needs to pay for gas."), remedies(service, lacksFee));
    }
    assertEquals(
        List.of("unknown-token"),
        codes(service.quote(transfer(UNUSED_ADDRESS, UNITS, FUNDED_ACCOUNT, 0))));
  }

  /**
   * Checks the details that the service reports for a sent message. It reads them from the logs of
   * the transaction receipt, so it must not use the batching RPC client, which drops those logs.
   */
  private static void checkDetails(ChainGuide service, List<ChainFile> files, ChainClient source)
      throws IOException {
    TokenSender sender = new TokenSender(new DeployedChain(files.getFirst(), source));
    List<SentTransfer> sent = new ArrayList<>();
    Unrecorded.run(
        sender
            .from(Wallet.open(source, 1))
            .transfer(
                sender.plan(
                    transfer(BridgeAddress.ZERO, UNITS, UNUSED_ADDRESS, 0), files.getLast()),
                sent::add));
    SentTransfer transfer = sent.getFirst();
    Hash32 sentIn = Hash32.fromHex(transfer.transaction());
    MessageDetails details = service.details(transfer.id(), sentIn, Optional.empty()).orElseThrow();
    assertEquals(transfer.id().index(), details.entry().index());
    assertEquals(Optional.of(FUNDED_ACCOUNT), details.transferSender());
    assertEquals(Optional.empty(), service.details(transfer.id(), Hash32.ZERO, Optional.empty()));
  }

  private static void checkRecipients(
      ChainGuide service, List<ChainFile> files, List<NetworkState.Contracts> contracts)
      throws IOException {
    BridgeAddress token = files.getFirst().tokens().getFirst();
    BridgeAddress destinationBridge = files.getLast().bridge();
    assertEquals(
        List.of("recipient-not-allowed"),
        codes(service.quote(transfer(token, UNITS, destinationBridge, 0))));
    BridgeAddress contract = BridgeAddress.fromHex(contracts.getLast().reverting());
    assertEquals(
        List.of("recipient-is-a-contract"),
        codes(service.quote(transfer(token, UNITS, contract, 0))));
    assertEquals(
        List.of(),
        codes(service.quote(message(Optional.of(FUNDED_ACCOUNT), Optional.of(contract)))));
    assertEquals(
        List.of("balance", "recipient-has-no-receiver"),
        codes(service.quote(message(Optional.of(UNUSED_ADDRESS), Optional.of(UNUSED_ADDRESS)))));
    assertEquals(
        List.of("recipient-has-no-receiver"),
        codes(service.quote(transfer(token, UNITS, UNUSED_ADDRESS, 100_000))));
  }

  private static void checkPause(List<ChainFile> files, ChainClient source) throws IOException {
    String bridge = files.getFirst().bridge().toHex();
    String pause =
        source
            .load(TokenBridge::load, bridge)
            .setPaused(BigInteger.valueOf(B.value()), true)
            .encodeFunctionCall();
    source.transact(Wallet.open(source, 0), bridge, BigInteger.ZERO, pause);
    try (Chains fresh = new Chains(Access.THIRD_PARTIES)) {
      Quote quote =
          TransferQuote.read(
              transfer(BridgeAddress.ZERO, UNITS, FUNDED_ACCOUNT, 0),
              fresh.open(files.getFirst()),
              fresh.open(files.getLast()),
              _ -> Optional.empty(),
              /* mayBuyGas= */ false);
      assertEquals(List.of("paused"), codes(quote));
      assertTrue(quote.warnings().getFirst().fails());
    }
  }

  /**
   * Checks that, while the destination chain is unreachable, quotes fail and the directory is
   * incomplete: its token list lacks the source chain's native token.
   */
  private static void checkUnreachableChain(ChainFile source, ChainFile unreachable) {
    try (ChainGuide service = ChainGuide.open(List.of(source, unreachable))) {
      assertThrows(
          IOException.class, () -> service.quote(message(Optional.empty(), Optional.empty())));
      dev.mallard.operations.family.model.guide.BridgeDirectory deployment = service.deployment();
      assertFalse(deployment.isComplete());
      assertEquals(2, deployment.chains().size());
      assertEquals(
          List.of("T81", "C82", "T82"), deployment.tokens().stream().map(Token::symbol).toList());
    }
  }
}
