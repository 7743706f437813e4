// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Entry} from "mallard/Types.sol";
import {FLAG_KEEP, FLAG_RECEIPT} from "mallard/app/IOutbox.sol";
import {RouteCustody} from "mallard/route/RouteCustody.sol";
import {RoutePayouts} from "mallard/route/RoutePayouts.sol";
import {TokenRoute} from "mallard/route/TokenRoute.sol";
import {Campaign} from "../Campaign.sol";
import {HookAccount, HookToken, IPaymentHook} from "./Callbacks.sol";
import {RouteWorld} from "./RouteWorld.sol";

/// @title The actions of holders, guardians, verifiers and forgers on a route across three chains
/// @notice A locks a token with 18 decimals, B mints one with 6, and C pays from a reserve. Both tokens and all recipients can
/// re-enter the route or refuse a payment. Each transfer has its own recipient and refund account, and each stream its own thief.
/// None of them spends, so the checks read their balances and not the route's records.
abstract contract RouteHandler is Campaign, RouteWorld, IPaymentHook {
    /// @param forgedSince when the present incident began; zero if there is none
    /// @param lastGenuineId the destination's newest payout at that time
    /// @param pastBound the sum of the limit's bounds over the incidents that have ended, with 18 decimals
    struct Incidents {
        Entry[] forgeries;
        uint256 forgedSince;
        uint256 lastGenuineId;
        uint256 pastBound;
    }

    /// @dev The time that a run may use. The final settlement takes another week, and the validator sets last 30 days.
    uint256 private constant RUN_SECONDS = 21 days;
    uint256 private constant STOCK = 100_000 ether;

    Transfer[] private transfers;
    HookAccount private holder;
    mapping(uint64 chain => HookToken) private tokens;
    uint256 private nonce;
    uint256 private runEnd;

    /// @dev Selects the call that the next payment makes; zero for none.
    uint256 private reentrySeed;
    uint256 private releasingId;
    /// @dev The chain on which all payments are refused; zero for none.
    uint64 private refusingChain;
    bool private isGuardBroken;
    /// @dev The paused link, as an argument of `streamAt`, plus one; zero for none.
    uint256 private pausedStream;

    Entry[] private keptEntries;
    uint256[] private keptStreams;
    mapping(uint256 stream => Incidents) private incidents;
    mapping(uint64 chain => mapping(uint256 id => bool)) private isVoid;
    bool private hasVoidPaid;

    /// @dev A stream's capacity, with 18 decimals. It refills in a day.
    function capacityOf(uint256 stream) internal pure virtual returns (uint256);

    function hasVerifier() internal pure virtual returns (bool);

    function setUp() public virtual override {
        super.setUp();
        holder = new HookAccount();
        (tokens[A], tokens[B]) = (new HookToken(18), new HookToken(6));
        deployRoute(A, RouteCustody.Mode.Lock, address(tokens[A]));
        deployRoute(B, RouteCustody.Mode.Erc7802, address(tokens[B]));
        deployRoute(C, RouteCustody.Mode.Reserve, NATIVE);
        linkAll();
        tokens[B].setBridge(address(routes[B]), true);
        vm.deal(address(routes[C]), 10 * STOCK);
        tokens[A].mint(address(holder), 3 * STOCK);
        for (uint64 to = B; to <= C; to++) {
            sendAs(address(holder), Transfer(A, to, 0, STOCK, address(holder), address(holder)), 0);
            relay(A, to);
        }
        holder.execute(address(tokens[A]), 0, abi.encodeCall(tokens[A].approve, (address(routes[A]), ALL)));
        for (uint256 stream = 0; stream < 6; stream++) {
            (uint64 source, uint64 to) = streamAt(stream);
            uint128 capacity = uint128(capacityOf(stream) / scaleOf(to));
            routes[to].setLimit(source, capacity, capacity / 1 days);
            routes[source].setArrivalGas(to, 1_000_000);
            if (hasVerifier()) setVerifier(to, VERIFIER);
            vm.etch(thiefOf(stream), address(holder).code);
        }
        runEnd = time() + RUN_SECONDS;
    }

    function beforeAction() internal override {
        vm.recordLogs();
    }

    function afterAction() internal virtual override {
        readLogs();
        reentrySeed = 0;
    }

    /// @dev Lets the action's first payment re-enter, two times in three.
    modifier reentering(uint256 seed) {
        reentrySeed = draw(seed, "re-enter", 3) == 0 ? 0 : uint256(keccak256(abi.encode(seed)));
        _;
    }

    // The holders' and the issuer's actions

    function sendGenuine(uint256 seed) external action reentering(seed) {
        recordIf(trySend(seed), "send");
    }

    function deliver(uint256 seed) external action reentering(seed) {
        for (uint256 stream = 0; stream < 6; stream++) {
            (uint64 source, uint64 to) = streamAt(stream);
            if (draw(seed, bytes32(stream), 3) != 0) recordIf(relay(source, to) != 0, "failed message");
        }
    }

    /// @dev Asks for the rejection of each transfer in turn, whatever its state, with a chance of one in two.
    function reject(uint256 seed) external action {
        for (uint256 i = 0; i < transfers.length; i++) {
            if (draw(seed, bytes32(i), 2) == 0) recordIf(tryReject(transfers[i]) == 0, "reject");
        }
    }

    function release(uint256 seed) external action reentering(seed) {
        releaseAll(draw(seed, "cancel", 3) == 0);
    }

    function wait(uint256 seed) external action {
        uint256 until = time() + (draw(seed, "long", 4) == 0 ? 7 days : draw(seed, "short", 1 days));
        if (until <= runEnd) vm.warp(until);
    }

    function cancel(uint256 seed) external action {
        uint64 chain = A + uint64(draw(seed, "chain", 3));
        for (uint256 id = routes[chain].delayedCount(); id > 0; id--) {
            if (waitingAmount(chain, id) == 0) continue;
            (,,, uint64 other,) = routes[chain].delayed(id);
            bool isAll = draw(seed, "all", 3) == 0 && !isReleased(chain);
            if (isAll) markVoid(chain, other, 0);
            vm.prank(guardian);
            isAll ? routes[chain].cancelAll(other) : routes[chain].cancel(id);
            return record("cancel");
        }
    }

    /// @dev Pauses a link or lets a chain's token refuse, or ends both.
    function disturb(uint256 seed) external action {
        if (pausedStream != 0 || refusingChain != 0) return endDisturbance();
        if (draw(seed, "kind", 2) == 0) {
            refusingChain = A + uint64(draw(seed, "chain", 3));
        } else {
            pausedStream = 1 + draw(seed, "stream", 6);
            (uint64 source, uint64 to) = streamAt(pausedStream - 1);
            vm.prank(guardian);
            routes[to].setPaused(source, true);
        }
    }

    /// @dev A thief of the verifier's key confirms every payout, and the issuer replaces the key before any is released.
    function replaceVerifier() external action {
        for (uint64 chain = A; chain <= C; chain++) {
            setVerifier(chain, THIEF);
            for (uint256 id = routes[chain].delayedCount(); id > 0; id--) confirmAs(THIEF, chain, id, routes[chain].causeOf(id));
            setVerifier(chain, VERIFIER);
        }
        record("replace the verifier");
    }

    function recover() external action {
        recordIf(rewindAll(), "rewind");
    }

    // The forgers' actions

    /// @dev Delivers a copy of a new transfer in its place. The copy is paid, expires, or fails and is kept.
    function forgeCopy(uint256 seed) external action reentering(seed) {
        if (!trySend(seed)) return;
        Transfer memory t = transfers[transfers.length - 1];
        // Copies of the entries before it keep the stream in step.
        while (acceptedCount(t.source, t.to) < t.index) {
            Entry memory e = sentEntry(t.source, t.to, acceptedCount(t.source, t.to) + 1);
            uint256 kind = draw(seed, bytes32(uint256(e.index)), 5);
            if (kind < 2) (e.deadline, e.flags) = (1, kind == 0 ? e.flags : e.flags & ~FLAG_RECEIPT);
            forgeOn(streamOf(t.source, t.to), e, kind > 2 && e.flags == FLAG_RECEIPT);
            record("forge a copy");
        }
    }

    function forgeAnswer(uint256 seed) external action reentering(seed) {
        if (transfers.length == 0) return;
        Transfer memory t = transfers[draw(seed, "transfer", transfers.length)];
        Entry memory answer = answerTo(sentEntry(t.source, t.to, t.index), uint8(1 + draw(seed, "outcome", 3)));
        forgeOn(streamOf(t.to, t.source), answer, false);
        record("forge an answer");
    }

    function forgeTransfers(uint256 seed) external action reentering(seed) {
        uint256 stream = draw(seed, "stream", 6);
        (uint64 source, uint64 to) = streamAt(stream);
        for (uint256 i = draw(seed, "count", 4) + 1; i > 0; i--) {
            uint256 amount = (draw(seed, bytes32(i), 5) == 0 ? 1000 ether : drawAmount(seed ^ i)) / scaleOf(source);
            Entry memory e = transferEntry(Transfer(source, to, 0, amount, THIEF, thiefOf(stream)));
            forgeOn(stream, e, draw(seed ^ i, "kept", 4) == 0);
        }
        record("forge a transfer");
    }

    /// @dev Claims that a chain has rejected all transfers from another.
    function forgeRejections(uint256 seed) external action reentering(seed) {
        if (transfers.length == 0) return;
        Transfer memory chosen = transfers[draw(seed, "transfer", transfers.length)];
        for (uint256 i = 0; i < transfers.length; i++) {
            Transfer memory t = transfers[i];
            if (t.source == chosen.source && t.to == chosen.to) forgeOn(streamOf(t.to, t.source), rejectionEntry(t), false);
        }
        record("forge a rejection");
    }

    /// @dev Delivers the rewound forgeries again, at their former indices, which ends their void state in the Inbox.
    function forgeAgain(uint256 seed) external action reentering(seed) {
        for (uint256 stream = 0; stream < 6; stream++) {
            (uint64 source, uint64 to) = streamAt(stream);
            for (uint256 i = 0; i < incidents[stream].forgeries.length; i++) {
                Entry memory e = incidents[stream].forgeries[i];
                if (e.index <= acceptedCount(source, to)) continue;
                beginIncident(stream);
                while (acceptedCount(source, to) + 1 < e.index) forge(source, to, Entry(0, THIEF, THIEF, 0, 0, 0, 0, ""));
                forge(source, to, e);
                record("second forgery");
            }
        }
    }

    function retryForgeries(uint256 seed) external action reentering(seed) {
        for (uint256 i = 0; i < keptEntries.length; i++) {
            (uint64 source, uint64 to) = streamAt(keptStreams[i]);
            recordIf(retryKept(source, to, keptEntries[i]) == 0, "kept forgery retried");
        }
    }

    // Re-entry

    /// @inheritdoc IPaymentHook
    function onPayment(address to) external {
        uint64 chain = msg.sender == address(tokens[A]) ? A : msg.sender == address(tokens[B]) ? B : C;
        require(chain != refusingChain, "refused");
        uint256 seed = reentrySeed;
        if (seed == 0) return;
        reentrySeed = 0;
        HookAccount account = to.codehash == address(holder).codehash ? HookAccount(payable(to)) : holder;
        record(chain == C ? "recipient re-entered" : "token re-entered");
        tryFrom(account, chain, 0, abi.encodeCall(RoutePayouts.release, (releasingId)));
        if (draw(seed, "send", 2) == 0) recordIf(trySend(seed), "re-entered send");
        else if (transfers.length != 0) tryGuardedCalls(account, transfers[draw(seed, "transfer", transfers.length)]);
    }

    function tryGuardedCalls(HookAccount account, Transfer memory t) private {
        bytes[4] memory calls = [
            abi.encodeCall(TokenRoute.reject, (t.source, t.index, t.amount, t.refundTo, t.recipient)),
            abi.encodeCall(TokenRoute.payRefund, (idOf(t), t.recipient, t.amount)),
            abi.encodeCall(TokenRoute.onMessageDelivered, (t.source, 0, address(routes[t.source]), transferEntry(t).payload)),
            abi.encodeCall(RoutePayouts.releaseOrCancel, (releasingId))
        ];
        for (uint256 i = 0; i < calls.length; i++) {
            (,, address recipient,,) = routes[t.to].delayed(releasingId);
            if (i == 3 && recipient == address(account)) continue;
            if (tryFrom(account, t.to, i == 0 ? routes[t.to].quoteRejection(t.source) : 0, calls[i])) isGuardBroken = true;
        }
    }

    function tryFrom(HookAccount account, uint64 chain, uint256 fee, bytes memory data) private returns (bool ok) {
        (ok,) = address(account).call{value: fee}(abi.encodeCall(account.execute, (address(routes[chain]), fee, data)));
    }

    // Checks

    /// @dev Checks the supply, and that no transfer is paid twice or refunded twice.
    /// @return gains for each stream, with 18 decimals: its thief's balance, and its refunds of transfers that were also paid
    /// @return open the number of transfers that are neither paid nor refunded
    function checkBooks() internal view returns (uint256[6] memory gains, uint256 open) {
        assertFalse(isGuardBroken, "a contract cannot make a guarded call");
        assertFalse(hasVoidPaid, "a void payout never pays");
        uint256 claims = tokens[B].totalSupply() * scaleOf(B) + routes[C].circulating();
        for (uint256 i = 0; i < transfers.length; i++) {
            Transfer storage t = transfers[i];
            uint256 amount = t.amount * scaleOf(t.source);
            (uint256 paid, uint256 refunded) = (worthOf(t.to, t.recipient), worthOf(t.source, t.refundTo));
            assertTrue(paid == 0 || paid == amount, "a transfer is paid once");
            assertTrue(refunded == 0 || refunded == amount, "a transfer is refunded once");
            if (paid + refunded == 0) (claims, open) = (claims + amount, open + 1);
            if (paid != 0) gains[streamOf(t.to, t.source)] += refunded;
        }
        uint256 backing = worthOf(A, address(routes[A]));
        for (uint256 stream = 0; stream < 6; stream++) {
            gains[stream] += stolenOn(stream);
            backing += gains[stream];
        }
        assertEq(claims, backing, "the supply is conserved");
    }

    /// @dev Returns the balance of a stream's thief, with 18 decimals.
    function stolenOn(uint256 stream) internal view returns (uint256) {
        (, uint64 to) = streamAt(stream);
        return worthOf(to, thiefOf(stream));
    }

    /// @dev Returns the most that a stream's forgers may have gained: capacity + rate × t for each incident and each bucket
    /// that pays without a confirmation. With a verifier, only the first of the two buckets does.
    function boundOf(uint256 stream) internal view returns (uint256 bound) {
        bound = incidents[stream].pastBound;
        uint256 buckets = hasVerifier() ? 1 : 2;
        uint256 since = incidents[stream].forgedSince;
        if (since != 0) bound += buckets * capacityOf(stream) * (1 days + time() - since) / 1 days;
    }

    /// @dev Ends all incidents and disturbances, and does all that an honest party can do for the open transfers.
    function settleAll() internal {
        vm.recordLogs();
        endDisturbance();
        releaseAll(false);
        rewindAll();
        for (uint256 stream = 0; stream < 6 && !hasVerifier(); stream++) {
            (uint64 source, uint64 to) = streamAt(stream);
            routes[to].setLimit(source, UNLIMITED, 1);
        }
        pass(7 days);
        relayAndReleaseAll();
        for (uint256 i = 0; i < transfers.length; i++) {
            Transfer storage t = transfers[i];
            if (worthOf(t.to, t.recipient) + worthOf(t.source, t.refundTo) == 0) tryReject(t);
            else record(worthOf(t.to, t.recipient) == 0 ? "refund" : "payout");
        }
        relayAndReleaseAll();
        (, uint256 open) = checkBooks();
        assertEq(open, 0, "every transfer is paid or refunded in the end");
    }

    // Steps

    function trySend(uint256 seed) private returns (bool ok) {
        (uint64 source, uint64 to) = streamAt(draw(seed, "stream", 6));
        uint256 asked = drawAmount(seed) / scaleOf(source);
        Transfer memory t = Transfer(source, to, 0, to == B ? asked - asked % 1e12 : asked, newAccount(), newAccount());
        uint256 fee = routes[source].quote(to);
        uint64 deadline = draw(seed, "deadline", 3) == 0 ? uint64(time()) : 0;
        // Native dust would come back to the refund account, and look like a refund.
        // solhint-disable-next-line check-send-result
        bytes memory data = abi.encodeCall(TokenRoute.send, (to, t.recipient, source == C ? t.amount : asked, deadline, t.refundTo));
        data = abi.encodeCall(holder.execute, (address(routes[source]), source == C ? fee + t.amount : fee, data));
        (ok, data) = address(holder).call{value: fee}(data);
        if (!ok) return false;
        t.index = abi.decode(abi.decode(data, (bytes)), (uint64));
        transfers.push(t);
    }

    /// @dev The verifier confirms only genuine entries, but names the wrong payout for some, as it would after a reorg.
    function releaseAll(bool mayCancel) private {
        for (uint64 chain = A; chain <= C; chain++) {
            for (uint256 id = routes[chain].delayedCount(); id > 0; id--) {
                bytes32 cause = routes[chain].causeOf(id);
                if (cause == 0 && !isVoid[chain][id]) continue;
                if (hasVerifier()) confirmAs(VERIFIER, chain, id, isGenuine[cause] ? cause : hashOf(A, B, sentEntry(A, B, 1)));
                releasingId = id;
                bytes4 failure = mayCancel ? tryReleaseOrCancel(chain, id) : tryRelease(chain, id);
                if (failure == 0 && isVoid[chain][id]) hasVoidPaid = true;
                recordIf(failure == 0, "release");
                recordIf(failure == RoutePayouts.NotConfirmed.selector, "forged payout unconfirmed");
                recordIf(failure == 0 && !isGenuine[cause], "forged payout released");
            }
        }
    }

    function relayAndReleaseAll() private {
        for (uint256 stream = 0; stream < 6; stream++) {
            (uint64 source, uint64 to) = streamAt(stream);
            relay(source, to);
        }
        releaseAll(false);
    }

    /// @dev The gas limit makes each forgery differ from all other entries.
    function forgeOn(uint256 stream, Entry memory e, bool isKept) private {
        (uint64 source, uint64 to) = streamAt(stream);
        beginIncident(stream);
        e.gasLimit = uint32((isKept ? 1_000 : 2_000_000) + ++nonce);
        if (isKept) e.flags = FLAG_KEEP;
        forge(source, to, e);
        incidents[stream].forgeries.push(e);
        if (!isKept) return;
        keptEntries.push(e);
        keptStreams.push(stream);
    }

    function beginIncident(uint256 stream) private {
        if (incidents[stream].forgedSince != 0) return;
        (, uint64 to) = streamAt(stream);
        (incidents[stream].forgedSince, incidents[stream].lastGenuineId) = (time(), routes[to].delayedCount());
    }

    /// @dev Notes that the waiting payouts from a chain must never pay, if their ids are above `lastValid`.
    function markVoid(uint64 chain, uint64 source, uint256 lastValid) private {
        for (uint256 id = routes[chain].delayedCount(); id > lastValid; id--) {
            (,,, uint64 other,) = routes[chain].delayed(id);
            if (other == source) isVoid[chain][id] = true;
        }
    }

    function rewindAll() private returns (bool isAnyRewound) {
        for (uint256 stream = 0; stream < 6; stream++) {
            if (incidents[stream].forgedSince == 0) continue;
            (uint64 source, uint64 to) = streamAt(stream);
            markVoid(to, source, incidents[stream].lastGenuineId);
            rewind(source, to);
            (incidents[stream].pastBound, incidents[stream].forgedSince, isAnyRewound) = (boundOf(stream), 0, true);
        }
    }

    function endDisturbance() private {
        if (pausedStream != 0) {
            (uint64 source, uint64 to) = streamAt(pausedStream - 1);
            routes[to].setPaused(source, false);
        }
        (pausedStream, refusingChain) = (0, 0);
    }

    function newAccount() private returns (address account) {
        account = address(uint160(0xacc000000 + ++nonce));
        vm.etch(account, address(holder).code);
    }

    function worthOf(uint64 chain, address account) private view returns (uint256) {
        return chain == C ? account.balance : tokens[chain].balanceOf(account) * scaleOf(chain);
    }

    /// @dev Returns the factor that gives a chain's amounts 18 decimals.
    function scaleOf(uint64 chain) private pure returns (uint256) {
        return chain == B ? 1e12 : 1;
    }

    function thiefOf(uint256 stream) private pure returns (address) {
        return address(uint160(0xbad000 + stream));
    }

    function drawAmount(uint256 seed) private pure returns (uint256) {
        return 1e12 + draw(seed, "amount", draw(seed, "size", 3) == 0 ? 40 ether : 8 ether);
    }
}
