// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Inbox} from "mallard/Inbox.sol";
import {SystemPayload} from "mallard/SystemPayload.sol";
import {Entry, FLAG_SYSTEM} from "mallard/Types.sol";
import {FLAG_RECEIPT} from "mallard/app/IOutbox.sol";
import {ReenteringAccount, ReenteringToken, Reentry} from "./Reentry.sol";

/// @title The fuzzer's actions when B's validators forge
/// @notice The forgers sign whatever they like, hold B's roles, and own tokens on both chains. Their accounts and two of
/// the three tokens re-enter the bridge or refuse payments. A's roles are honest. A run consists of incidents: each has new
/// limits, lasts under 7 days from its first forgery or pause, and ends with the recovery of docs/reference/SECURITY.md.
abstract contract ForgerHandler is Reentry {
    /// @param capacity of its limit on both chains, unless B's administrator has changed it there
    /// @param worth what the forgers had of it after the last recovery, at home and wrapped
    /// @param gain what they gained in the last incident, and `gainMax` what the limit allowed
    /// @param unbacked by how much its wrapped supply exceeds its escrow, and `loss` how much the last incident added to that
    struct Asset {
        uint64 home;
        address token;
        address wrapped;
        uint128 capacity;
        uint128 perSecond;
        uint256 worth;
        uint256 gain;
        uint256 gainMax;
        uint256 unbacked;
        uint256 loss;
    }

    /// @dev A transfer of the forgers. Its refund goes to an account that gets nothing else and spends nothing.
    struct Deposit {
        address token;
        uint256 amount;
    }

    /// @param sentBefore how many entries A had sent when the incident began
    /// @param count with `sequence` and `acc`, the last genuine delivery from B
    /// @param hashes of all forged entries
    /// @param entries the last copy of each forgery
    struct Incident {
        bool hasBegun;
        bool isPausedFirst;
        uint64 sentBefore;
        uint64 count;
        uint64 sequence;
        uint256 forgedAt;
        uint256 pausedAt;
        bytes32 acc;
        bytes32[] hashes;
        Entry[] entries;
    }

    uint256 private constant FUNDS = 100_000 ether;
    uint160 private constant REFUND_ACCOUNTS = 0xacc0 << 32;

    /// @dev A's native token, A's token and B's token.
    Asset[3] internal assets;
    /// @dev By how much the refunds of any transfer exceeded its amount.
    uint256 internal refundExcess;

    address private thief;
    Deposit[] private deposits;
    Incident private incident;
    /// @dev The asset that most actions of this incident use, so that they meet.
    uint256 private focus;
    /// @dev Whether this incident's amounts are small, so that they mostly fit the limits.
    bool private isSmall;
    mapping(bytes32 entryHash => bool) private isForged;

    function setUp() public virtual override {
        super.setUp();
        thief = address(new ReenteringAccount());
        vm.etch(address(a.token), address(new ReenteringToken()).code);
        vm.etch(address(b.token), address(a.token).code);
        (assets[0].home, assets[0].token, assets[0].wrapped) = (A, COIN, address(b.otherCoin));
        (assets[1].home, assets[1].token, assets[1].wrapped) = (A, address(a.token), address(b.otherToken));
        (assets[2].home, assets[2].token, assets[2].wrapped) = (B, address(b.token), address(a.otherToken));
        for (uint256 i = 0; i < assets.length; i++) {
            fund(assets[i], alice);
            fund(assets[i], thief);
        }
        deliverAll();
        for (uint256 i = 0; i < assets.length; i++) assets[i].worth = worthOf(assets[i]);
    }

    function beforeAction() internal override {
        super.beforeAction();
        if (incident.hasBegun) return;
        (incident.hasBegun, incident.sentBefore) = (true, countOf(A));
        setLimits();
    }

    function fund(Asset storage asset, address holder) private {
        Side storage home = sideOf(asset.home);
        if (asset.token == COIN) {
            vm.deal(holder, 2 * FUNDS);
        } else {
            home.token.mint(holder, 2 * FUNDS);
            vm.prank(holder);
            home.token.approve(address(home.bridge), type(uint256).max);
        }
        transfer(home, holder, asset.token, holder, FUNDS);
    }

    /// @dev One validator signs faster than four.
    function stakesOfAll() internal pure override returns (uint96[] memory all) {
        all = new uint96[](1);
        all[0] = 100 ether;
    }

    /// @dev Without fees, every change of a balance is a transfer.
    function ordinaryPrice() internal pure override returns (uint56) {
        return 0;
    }

    /// @dev `outlastForgers` stands in for A's notice. The abuse of B's notice is beyond any limit (docs/reference/SECURITY.md).
    function noticeSeconds() internal pure override returns (uint64) {
        return 0;
    }

    /// @dev How many of five incidents have small amounts.
    function smallIncidents() internal pure virtual returns (uint256);

    function setLimits() private {
        (focus, isSmall) = (roll(5) / 2, roll(5) < smallIncidents());
        for (uint256 i = 0; i < assets.length; i++) {
            Asset storage asset = assets[i];
            asset.capacity = uint128(10 ether + roll(90 ether));
            asset.perSecond = asset.capacity / [uint128(1 hours), 1 days, 10 days][roll(3)] + 1;
            a.bridge.setLimit(tokenOn(A, asset), B, asset.capacity, asset.perSecond);
            b.bridge.setLimit(tokenOn(B, asset), A, asset.capacity, asset.perSecond);
        }
    }

    function tokenOn(uint64 chain, Asset storage asset) private view returns (address) {
        return asset.home == chain ? asset.token : asset.wrapped;
    }

    function anyAsset() private returns (Asset storage) {
        return assets[roll(8) == 0 ? roll(assets.length) : focus];
    }

    /// @dev A small amount, one around the capacity, or now and then a huge one; at least one whole token.
    function anyAmount(Asset storage asset) private returns (uint256 amount) {
        uint256 capacity = asset.capacity;
        uint256 kind = roll(16);
        if (isSmall) amount = roll(capacity / 4 + 1);
        else if (kind < 8) amount = roll(capacity);
        else if (kind < 12) amount = capacity;
        else amount = roll(kind < 15 ? 4 * capacity : FUNDS / 10);
        return amount < 1 ether ? 1 ether : amount;
    }

    function refundAccount(uint256 deposit) private pure returns (address) {
        return address(REFUND_ACCOUNTS + uint160(deposit));
    }

    function refusesPayment() internal override returns (bool) {
        return roll(isSmall ? 3 : 8) == 0;
    }

    function sendAny(Side storage from) internal override returns (bool) {
        Asset storage asset = anyAsset();
        Deposit memory d = Deposit(tokenOn(from.id, asset), anyAmount(asset));
        address refundTo = refundAccount(deposits.length);
        deposits.push(d);
        vm.etch(refundTo, thief.code);
        uint64 deadline = roll(4) == 0 ? uint64(time()) : 0;
        return trySendAs(thief, from, d.token, thief, d.amount, deadline, roll(4) == 0 ? 1_000_000 : 0, refundTo);
    }

    function governAny(Side storage here) internal override returns (bool) {
        if (here.id == A) return false;
        uint256 which = roll(8);
        address bridge = address(b.bridge);
        if (which < 2) return tryAs(guardian, bridge, abi.encodeCall(b.bridge.setPaused, (A, which == 0)));
        if (which < 4) return tryAs(address(this), bridge, abi.encodeCall(b.bridge.cancel, (recent(b.bridge.delayedCount()))));
        if (which == 4) {
            bytes4 selector = roll(3) == 0 ? b.outbox.announceReplacement.selector : b.outbox.withdrawReplacement.selector;
            return tryAs(address(this), address(b.outbox), abi.encodeWithSelector(selector, A));
        }
        Asset storage asset = anyAsset();
        uint128 capacity = which == 5 ? uint128(anyAmount(asset)) : 0;
        b.bridge.setLimit(tokenOn(B, asset), A, capacity, asset.perSecond);
        return true;
    }

    // --- actions; each draws its choices from the fuzzer's argument ---

    /// @notice The forgers send a genuine transfer, or now and then Alice does. It may expire, or carry a call.
    function sendGenuine(bytes32) external action {
        Side storage from = roll(4) == 0 ? b : a;
        if (roll(8) == 0) {
            Asset storage asset = anyAsset();
            trySendAs(alice, from, tokenOn(from.id, asset), alice, anyAmount(asset), 0, 0, alice);
        } else {
            recordIf(sendAny(from), "send");
        }
    }

    /// @notice Genuine entries cross, as far as they can, and every open claim and kept answer is tried.
    function deliver(bytes32) external action {
        if (roll(2) == 0) advance(1);
        uint256 claimedBefore = claimed;
        claimAll();
        carry(A);
        carry(B);
        retryForged();
        record("deliver");
        recordIf(claimed != claimedBefore, "claim during an incident");
    }

    /// @notice Recipients release the payouts that are due, and try one that may not be. They may first wait for one.
    function release(bytes32) external action {
        if (roll(4) != 0) awaitPayout();
        for (uint64 id = A; id <= B; id++) {
            Side storage here = sideOf(id);
            for (uint256 i = 0; i < duePayouts[id].length; i++) {
                bool isForgedPayout = isForged[here.bridge.causeOf(duePayouts[id][i])];
                recordIf(releaseAsRecipient(here, duePayouts[id][i]) && isForgedPayout, "forged payout released");
            }
            releaseAsRecipient(here, recent(here.bridge.delayedCount()));
        }
    }

    function wait(bytes32) external action {
        advance(roll([uint256(10 minutes), 3 hours, 2 days, 7 days][roll(4)]));
        record("wait");
    }

    function governB(bytes32) external action {
        recordIf(governAny(b), "govern B");
    }

    /// @notice A's guardian pauses payouts, mostly after a forgery, unless it has to rest. The forgers go on.
    function pauseA(bytes32) external action {
        if (incident.forgedAt == 0 && roll(4) != 0) return;
        if (!tryAs(guardian, address(a.bridge), abi.encodeCall(a.bridge.setPaused, (B, true)))) return;
        (incident.pausedAt, incident.isPausedFirst) = (time(), incident.forgedAt == 0);
        record("pause");
    }

    /// @notice B's validators certify a transfer, an answer or a cancellation, or repeat an earlier forgery; up to 8 times.
    function forge(bytes32) external action {
        if (roll(6) == 0) awaitPayout();
        Entry memory e;
        uint256 kind = roll(8);
        if (kind < 1 && incident.entries.length != 0) e = incident.entries[recent(incident.entries.length) - 1];
        else if (kind < 4) e = forgedTransfer();
        else if (kind < 7) e = forgedAnswer();
        else (e.flags, e.payload) = (FLAG_SYSTEM, SystemPayload.encodeCancellation(logged[A][recentEntry(roll(2) == 0)].hash));
        certifyForged(e, roll(2) == 0 ? 1 : 1 + roll(8));
    }

    function recover(bytes32) external action {
        recordIf(incident.forgedAt != 0, "recover");
        endIncident();
    }

    // --- forgeries ---

    /// @dev The index of a recent transfer from A, or of any recent entry. If the incident has no transfer, the forgers send one.
    function recentEntry(bool isTransfer) private returns (uint64 index) {
        index = uint64(recent(countOf(A)));
        if (!isTransfer) return index;
        while (index > incident.sentBefore && logged[A][index].entry.sender != address(a.bridge)) index--;
        if (index > incident.sentBefore) return index;
        sendAny(a);
        readLogs();
        return countOf(A);
    }

    function madeUpPayload() private returns (bytes memory) {
        Asset storage asset = anyAsset();
        return abi.encodePacked(asset.home, asset.token, anyAmount(asset), thief, thief);
    }

    /// @dev Made up, or a copy of the genuine entry with the next index; either may get other flags, or expire.
    function forgedTransfer() private returns (Entry memory e) {
        (uint64 count,,,) = a.inbox.stream(B);
        e = logged[B][count + 1].entry;
        if (count >= countOf(B) || e.flags & FLAG_SYSTEM != 0 || roll(2) == 0) {
            e = Entry(0, address(b.bridge), address(a.bridge), 2_000_000, FLAG_RECEIPT, 0, 0, madeUpPayload());
            if (roll(3) == 0) e.payload = abi.encodePacked(e.payload, thief);
        }
        if (roll(6) == 0) e.flags = uint8(roll(32));
        if (roll(8) == 0) e.deadline = 1;
    }

    /// @dev Mostly the failure of a transfer that A has sent.
    function forgedAnswer() private returns (Entry memory e) {
        uint64 index = recentEntry(roll(16) != 0);
        bytes memory sent = roll(8) == 0 ? madeUpPayload() : logged[A][index].entry.payload;
        uint8 outcome = roll(8) == 0 ? 1 : uint8(2 + roll(2));
        (e.flags, e.payload) = (FLAG_SYSTEM, abi.encodePacked(SystemPayload.ANSWER, index, outcome, a.bridge, uint16(0), sent));
    }

    function certifyForged(Entry memory e, uint256 copies) private {
        if (incident.forgedAt == 0) {
            (incident.count, incident.sequence,, incident.acc) = a.inbox.stream(B);
            (incident.forgedAt, isDiverged[B]) = (time(), true);
        }
        Entry[] memory entries = new Entry[](copies);
        for (uint256 i = 0; i < copies; i++) {
            e.index = incident.count + uint64(incident.hashes.length) + 1;
            entries[i] = Entry(e.index, e.sender, e.recipient, e.gasLimit, e.flags, e.deadline, e.fee, e.payload);
            bytes32 hash = hashOf(B, A, e);
            incident.hashes.push(hash);
            isForged[hash] = true;
        }
        incident.entries.push(e);
        assertTrue(tryDeliver(B, A, entries, trustedKeys(B)), "two thirds of the stake can forge");
        if (e.flags & FLAG_SYSTEM == 0) record("forge a transfer");
        else record(uint8(e.payload[0]) == SystemPayload.ANSWER ? "forge an answer" : "forge a cancellation");
    }

    function retryForged() private {
        for (uint256 i = 0; i < incident.entries.length; i++) {
            tryAs(SUBMITTER, address(a.inbox), abi.encodeCall(Inbox.retry, (B, incident.entries[i])));
        }
    }

    /// @dev Waits until a recent payout on A is due, if that is within the incident.
    function awaitPayout() private {
        (, uint64 readyAt,,,) = a.bridge.delayed(roll(2) == 0 ? settledId[A] + 1 : recent(a.bridge.delayedCount()));
        if (readyAt <= time() || readyAt >= incident.forgedAt + 7 days) return;
        advance(readyAt - time());
        scanPayouts();
    }

    /// @dev Lets time pass, but not 7 days from the incident's first forgery or pause.
    function advance(uint256 duration) private {
        uint256 end = time() + duration;
        if (incident.forgedAt != 0 && end >= incident.forgedAt + 7 days) end = incident.forgedAt + 7 days - 1;
        if (incident.pausedAt != 0 && end >= incident.pausedAt + 7 days) end = incident.pausedAt + 7 days - 1;
        vm.warp(end);
        uint256 epochsBefore = a.registry.epoch() + b.registry.epoch();
        endEpochIfDue(a);
        endEpochIfDue(b);
        if (a.registry.epoch() + b.registry.epoch() != epochsBefore) deliverAll();
    }

    // --- the recovery ---

    /// @dev Recovers, lets every genuine transfer and refund arrive, and measures what the forgers have gained.
    function endIncident() internal action {
        isHostile = false;
        uint256 end = incident.pausedAt == 0 ? time() : incident.pausedAt;
        uint256 exposure = incident.forgedAt == 0 || end < incident.forgedAt ? 0 : end - incident.forgedAt;
        bool wasExposed = incident.forgedAt != 0 && !incident.isPausedFirst;
        cancelForged();
        pause(a, false);
        pause(b, false);
        tryAs(address(this), address(b.outbox), abi.encodeCall(b.outbox.withdrawReplacement, (A)));
        if (incident.forgedAt != 0) {
            outlastForgers();
            rewind();
        }
        deliverAll();
        // What the Inbox has kept of the forgeries must be void now.
        retryForged();
        delete incident;
        advance(7 days);
        releaseAll(a);
        releaseAll(b);
        deliverAll();
        forgetClaims();
        measure(wasExposed, exposure);
    }

    function cancelForged() private {
        for (uint256 id = a.bridge.delayedCount(); id > settledId[A]; id--) {
            if (!isForged[a.bridge.causeOf(id)]) continue;
            a.bridge.cancel(id);
            record("forged payout cancelled");
        }
    }

    /// @dev Nothing is paid until the forgers' set has expired. A's notice follows, without any pause or cancellation. In it
    /// the forgers try all that they have stored, and release the resulting payouts.
    function outlastForgers() private {
        while (time() <= a.inbox.tableEnd(B)) passWithEpochs(14 days);
        retryForged();
        claimAll();
        passWithEpochs(7 days);
        releaseAll(a);
    }

    function passWithEpochs(uint256 duration) private {
        pass(duration);
        endEpochIfDue(a);
        endEpochIfDue(b);
        carry(A);
    }

    function rewind() private {
        a.outbox.announceReplacement(B);
        a.inbox.reanchor(B, b.registry.tableUpdate(b.registry.epoch()), incident.count, incident.sequence);
        a.inbox.unwind(B, incident.acc, incident.hashes);
        isDiverged[B] = false;
    }

    /// @dev Delivers and claims until nothing new is sent.
    function deliverAll() private {
        uint256 count = 0;
        while (count != countOf(A) + countOf(B)) {
            count = countOf(A) + countOf(B);
            carry(A);
            carry(B);
            claimAll();
        }
    }

    /// @dev After 7 days a payout can be released, unless it repeats a refund: then any account can cancel it.
    function releaseAll(Side storage here) private {
        address bridge = address(here.bridge);
        uint256 last = here.bridge.delayedCount();
        for (uint256 id = settledId[here.id] + 1; id <= last; id++) {
            (,,,, uint256 amount) = here.bridge.delayed(id);
            if (amount == 0 || tryAs(bob, bridge, abi.encodeCall(here.bridge.release, (id)))) continue;
            assertTrue(tryAs(bob, bridge, abi.encodeCall(here.bridge.cancel, (id))), "no payout waits over 7 days");
        }
    }

    function measure(bool wasExposed, uint256 exposure) private {
        for (uint256 i = 0; i < deposits.length; i++) {
            uint256 refunded = balanceOf(deposits[i].token, refundAccount(i));
            if (refunded > deposits[i].amount) refundExcess = refunded - deposits[i].amount;
            recordIf(refunded != 0, "refund");
        }
        for (uint256 i = 0; i < assets.length; i++) {
            Asset storage asset = assets[i];
            uint256 worth = worthOf(asset);
            asset.gain = worth > asset.worth ? worth - asset.worth : 0;
            asset.gainMax = wasExposed ? 2 * (asset.capacity + asset.perSecond * exposure) : 0;
            uint256 unbacked = unbackedOf(asset);
            (asset.loss, asset.unbacked) = (unbacked > asset.unbacked ? unbacked - asset.unbacked : 0, unbacked);
            asset.worth = worth;
            recordIf(asset.gain >= 1 ether && asset.gain >= asset.capacity, "forgers gained a whole capacity");
        }
    }

    function unbackedOf(Asset storage asset) private view returns (uint256) {
        uint256 supply = IERC20(asset.wrapped).totalSupply();
        uint256 escrow = sideOf(asset.home).bridge.escrowed(asset.token, other(asset.home));
        return supply > escrow ? supply - escrow : 0;
    }

    /// @dev Wrapped tokens count in full, as if all could be redeemed.
    function worthOf(Asset storage asset) private view returns (uint256 worth) {
        worth = balanceOf(asset.token, thief) + balanceOf(asset.wrapped, thief);
        for (uint256 i = 0; i < deposits.length; i++) {
            address token = deposits[i].token;
            if (token == asset.token || token == asset.wrapped) worth += balanceOf(token, refundAccount(i));
        }
    }

    /// @dev Each home chain's balance covers its escrow and its queued payouts.
    function checkPayouts() internal view {
        for (uint256 i = 0; i < assets.length; i++) {
            Asset storage asset = assets[i];
            Side storage home = sideOf(asset.home);
            uint256 owed = home.bridge.escrowed(asset.token, other(home.id)) + queued(home, asset.token);
            assertGe(balanceOf(asset.token, address(home.bridge)), owed, "the balance covers escrow and queued payouts");
        }
    }
}
