package dev.mallard.evm.admin;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.EventQuery;
import dev.mallard.evm.client.RefusedException;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.connect.LimitChoice;
import dev.mallard.family.token.RateLimit;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes32;
import org.web3j.utils.Numeric;

/**
 * Plans the initial rate limits of tokens, one for each direction of transfer. If {@code setLimit}
 * was ever called for a direction, that direction is left unchanged: another call would reset the
 * used capacity, or restore a limit that was removed on purpose. If the user chooses no limit,
 * {@code setLimit} is called with capacity zero, so that later runs see that choice in the logs.
 */
public final class LimitSetup {
  private static final String REMEDY = "`mallard token limit`";

  private final List<AdminChange> changes = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /** One direction in which a token is transferred. The chain {@code to} enforces its limit. */
  private record Direction(BridgedAsset asset, WritableChain from, WritableChain to) {
    boolean isReturn() {
      return to.id().equals(asset.origin().id());
    }

    boolean isInUse() throws IOException {
      WritableChain other = isReturn() ? from : to;
      return callView(asset.origin().bridge().escrowed(asset.address().toHex(), other.number()))
              .signum()
          > 0;
    }

    String label() {
      return (isReturn() ? "returns of " : "arrivals of ")
          + (asset.metadata().symbol() + " from " + ChainText.label(from.file()));
    }

    AdminChange registration() {
      OriginToken token = new OriginToken(asset.origin().file(), asset.address(), asset.metadata());
      return isReturn()
          ? TokenSetup.allowDeposits(asset)
          : TokenSetup.registerWrapped(token, asset.metadata(), to);
    }
  }

  /**
   * Returns the {@code setLimit} calls that are still to be made. Each must run after its token has
   * been registered.
   */
  public List<AdminChange> changes() {
    return List.copyOf(changes);
  }

  /** Returns the {@code setLimit} calls that are still to be made on the given chain. */
  public List<AdminChange> changesOn(WritableChain chain) {
    return changes.stream().filter(change -> change.chain().id().equals(chain.id())).toList();
  }

  /**
   * Returns messages for the user about the transfer directions for which no call is planned,
   * although they have no rate limit or a different one than the user chose.
   */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  /** Plans a token's rate limits in both directions between its origin chain and another chain. */
  public void add(BridgedAsset asset, WritableChain other, LimitChoice choice) throws IOException {
    add(new Direction(asset, asset.origin(), other), choice);
    add(new Direction(asset, other, asset.origin()), choice);
  }

  private void add(Direction direction, LimitChoice choice) throws IOException {
    WritableChain to = direction.to();
    long block = to.chain().latestBlock();
    AdminChange registration = direction.registration();
    boolean isRegistered = registration.isDone();
    BridgeAddress token = address(direction, registration);
    if (isRegistered && isAlreadyDecided(direction, token, choice)) {
      return;
    }
    EventQuery laterCalls = calls(direction, token).since(block);
    Call call = new Call(direction, token, choice, registration, laterCalls);
    if (choice.capacity().isPresent()) {
      changes.add(call.withCapacity(choice.capacity().get(), ""));
      return;
    }
    BridgedAsset asset = direction.asset();
    DefaultLimit proposed = DefaultLimit.read(asset.origin(), asset.address(), asset.decimals());
    String basis = " (" + proposed.basis() + "; see --limit)";
    for (BigInteger capacity : proposed.withNeighbours()) {
      AdminChange change = call.withCapacity(capacity, basis);
      if (change.status().proposal().isPresent()) {
        changes.add(change);
        return;
      }
    }
    if (isRegistered && direction.isInUse()) {
      notes.add(
          noLimit(direction)
              + ". The token is in use, so no default is proposed; --limit sets one.");
    } else {
      changes.add(call.withCapacity(proposed.capacity(), basis));
    }
  }

  /**
   * A planned {@code setLimit} call whose capacity is not yet chosen.
   *
   * @param registration the token's registration, which must run before the call
   * @param laterCalls the query for the logs of {@code setLimit} calls made since planning began
   */
  private record Call(
      Direction direction,
      BridgeAddress token,
      LimitChoice choice,
      AdminChange registration,
      EventQuery laterCalls) {
    AdminChange withCapacity(BigInteger capacity, String basis) {
      WritableChain to = direction.to();
      BigInteger from = direction.from().number();
      String limit = "limit " + direction.label() + " to ";
      return new AdminChange(
              to,
              to.bridge().setLimit(token.toHex(), from, capacity, choice.perSecond(capacity)),
              choice.isNone()
                  ? "set NO rate limit on "
                      + direction.label()
                      + ": a forged transfer would be paid out immediately"
                  : limit + choice.describe(direction.asset().metadata()::format, capacity) + basis,
              TokenSetup.CALL_GAS,
              () ->
                  to.limit(token, from).isPresent()
                      || (choice.isNone() && !laterCalls.all().isEmpty()))
          .after(registration);
    }
  }

  /**
   * Returns whether a registered token's rate limit must be left unchanged, because {@code
   * setLimit} was called before or the logs needed to tell are unavailable. In that case it also
   * adds a note for the user if the token has no limit, or a different one than the user chose.
   */
  private boolean isAlreadyDecided(Direction direction, BridgeAddress token, LimitChoice choice)
      throws IOException {
    String chain = ChainText.label(direction.to().file());
    Optional<RateLimit> limit = direction.to().limit(token, direction.from().number());
    if (limit.isPresent()) {
      BigInteger capacity = limit.get().capacity();
      BigInteger perSecond = limit.get().perSecond();
      BigInteger wanted = choice.capacity().orElse(capacity);
      if (choice.capacity().isPresent()
          && !(wanted.equals(capacity) && choice.perSecond(wanted).equals(perSecond))) {
        notes.add(
            ("Note: " + chain + " keeps its limit on " + direction.label() + ", ")
                + TokenSetup.describe(direction.asset().metadata(), capacity, perSecond)
                + ("; only " + REMEDY + " changes it."));
      }
      return true;
    }
    String none = noLimit(direction);
    try {
      if (wasEverSet(direction, token)) {
        notes.add(none + ", as its administrator chose; only " + REMEDY + " sets one.");
      } else {
        return false;
      }
    } catch (IOException unread) {
      notes.add(
          (none + ". None is proposed, because its administrator may have removed one (")
              + (unread.getMessage() + "); " + REMEDY + " sets one."));
    }
    return true;
  }

  private static String noLimit(Direction direction) {
    return "Warning: "
        + ChainText.label(direction.to().file())
        + " has no rate limit on "
        + direction.label();
  }

  /**
   * Returns whether {@code setLimit} was ever called for a direction. Throws if the RPC no longer
   * has the log of the token's registration, because it may then have pruned {@code setLimit} logs
   * as well.
   */
  private static boolean wasEverSet(Direction direction, BridgeAddress token) throws IOException {
    WritableChain to = direction.to();
    BigInteger original = Numeric.toBigInt(direction.asset().address().toHex());
    EventQuery registrations =
        direction.isReturn()
            ? to.events(to.bridge(), TokenBridge.HOMEREGISTERED_EVENT, original)
            : to.events(
                to.bridge(),
                TokenBridge.BRIDGEDREGISTERED_EVENT,
                direction.from().number(),
                original);
    BigInteger block =
        registrations
            .newest()
            .orElseThrow(() -> new IOException("the RPC lacks the log of the token's registration"))
            .getBlockNumber();
    return calls(direction, token).since(block.longValueExact()).newest().isPresent();
  }

  private static EventQuery calls(Direction direction, BridgeAddress token) {
    WritableChain to = direction.to();
    return to.events(
        to.bridge(),
        TokenBridge.LIMITSET_EVENT,
        Numeric.toBigInt(token.toHex()),
        direction.from().number());
  }

  /**
   * Returns the token's address on the destination. If the wrapped token does not exist yet, its
   * address is predicted by simulating the registration, so that a council can vote on the
   * registration and the rate limit at once.
   */
  private static BridgeAddress address(Direction direction, AdminChange registration)
      throws IOException {
    BridgeAddress original = direction.asset().address();
    if (direction.isReturn()) {
      return original;
    }
    WritableChain to = direction.to();
    Optional<BridgeAddress> wrapped = to.wrapped(direction.from().number(), original);
    if (wrapped.isPresent()) {
      return wrapped.get();
    }
    try {
      String admin = callView(to.bridge().admin());
      String word = to.chain().call(admin, to.file().bridge().toHex(), registration.data());
      return BridgeAddress.fromHex(Bytes32.fromHexStringStrict(word).slice(12).toHexString());
    } catch (RefusedException refused) {
      throw registration.refusal(String.valueOf(refused.getMessage()));
    } catch (IllegalArgumentException malformed) {
      throw new IOException("the RPC of chain " + to.id() + " returned no address", malformed);
    }
  }
}
