// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Council} from "mallard/Council.sol";
import {Epochs} from "mallard/Epochs.sol";
import {Guarded} from "mallard/Guarded.sol";
import {Notices} from "mallard/Notices.sol";
import {Outbox} from "mallard/Outbox.sol";
import {Prices} from "mallard/Prices.sol";
import {RemoteSets} from "mallard/RemoteSets.sol";
import {Replacements} from "mallard/Replacements.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {Streams} from "mallard/Streams.sol";
import {TokenBridge} from "mallard/TokenBridge.sol";
import {Entry, FLAG_SYSTEM} from "mallard/Types.sol";
import {ReenteringToken} from "./Reentry.sol";
import {WaryHolder} from "./WaryHolder.sol";

/// @title The fuzzer's moves: the holder's transfers, time, and every call of administrators, guardians and councils
/// @notice The roles of both chains collude. They have a key of their own, the thief's, but validators sign nothing for them.
/// Nothing is relayed between two moves, so they can act on both chains in the same second. A's token re-enters the
/// bridge, also in their name.
abstract contract HolderHandler is WaryHolder {
    /// @dev A chain that exists only in what the administrators say.
    uint64 internal constant C = 1003;
    /// @dev What Bob deposits.
    uint256 internal constant BOBS = 500 ether;
    /// @dev What he keeps for later deposits.
    uint256 internal constant BOBS_SPARE = 100 ether;
    uint256 private constant THIEF_KEY = 0xbad;
    uint256 private constant FLOOD_MESSAGES = 20;

    address internal thief = vm.addr(THIEF_KEY);
    mapping(uint64 chain => Council) internal councils;

    /// @dev Whether the thief fills a stream every day.
    mapping(uint64 source => bool) internal isFlooded;
    mapping(uint64 source => uint32) private messageGasOf;
    uint256 private rotations;

    function setUp() public virtual override {
        super.setUp();
        vm.etch(address(a.token), address(new ReenteringToken()).code);
    }

    /// @dev The first move of a run also decides at which price the bridge opens, and with which daily limits.
    function beforeAction() internal override {
        uint56[4] memory prices = [uint56(0), 1, 1 gwei, 1e6 gwei];
        bool isFirst = connectedAt == 0;
        if (isFirst) open(prices[uint256(keccak256(msg.data)) % prices.length]);
        super.beforeAction();
        if (!isFirst || !isHostile) return;
        if (roll(4) != 0) limit(true, uint128(roll(20)), 0, 2);
        if (roll(4) != 0) limit(false, uint128(roll(20)), 0, 2);
    }

    /// @dev Bob deposits, when the token re-enters.
    function sendAny(Side storage from) internal override returns (bool) {
        return trySendAs(bob, from, address(from.token), bob, roll(1 ether), 0, 0, bob);
    }

    /// @dev A contract that holds the roles cancels a payout, pauses or resumes, or sets a limit.
    function governAny(Side storage here) internal override returns (bool) {
        TokenBridge bridge = here.bridge;
        uint64 chain = other(here.id);
        uint256 which = roll(3);
        if (which == 0) return tryAs(bridge.guardian(), address(bridge), abi.encodeCall(bridge.setPaused, (chain, roll(2) == 0)));
        bytes memory data = which == 1
            ? abi.encodeCall(bridge.cancel, (recent(bridge.delayedCount())))
            : abi.encodeCall(bridge.setLimit, (address(here.token), chain, uint128(roll(FUNDS)), 1e14));
        return tryAs(bridge.admin(), address(bridge), data);
    }

    function bindsBridges() internal pure override returns (bool) {
        return false;
    }

    /// @dev Both deposits are still on their way when the first move is made.
    function open(uint56 weiPerGas) internal {
        vm.recordLogs();
        connectedAt = time();
        for (uint64 id = A; id <= B; id++) {
            Side storage here = sideOf(id);
            messageGasOf[id] = 550_000;
            here.outbox.setPrice(other(id), weiPerGas, 550_000);
            here.bridge.bindPeer(other(id), address(sideOf(other(id)).bridge));
            councils[id] = Council(deployShipped("Council", abi.encode(here.registry)));
        }
        exitFeeMax = 2 * b.bridge.quote(A, 0, 0);
        a.token.mint(bob, BOBS + BOBS_SPARE);
        vm.prank(bob);
        a.token.approve(address(a.bridge), BOBS + BOBS_SPARE);
        transfer(a, bob, address(a.token), bob, BOBS);
        vm.deal(bob, 1e28);
        trySend(a, FUNDS / 2, 0);
        readLogs();
    }

    function side(bool atA) private view returns (Side storage) {
        return atA ? a : b;
    }

    /// @dev The Outbox, the Inbox or the TokenBridge.
    function guarded(Side storage here, uint256 which) private view returns (Guarded) {
        return Guarded([address(here.outbox), address(here.inbox), address(here.bridge)][which % 3]);
    }

    /// @dev Calls as the administrator. If that is the council, the validators vote and wait a day.
    function rule(Side storage here, address target, bytes memory data) private returns (bool) {
        address admin = Guarded(target).admin();
        Council council = councils[here.id];
        if (admin != address(council)) return tryAs(admin, target, data);
        if (!tryAs(validators[0], admin, abi.encodeCall(Council.propose, (target, data)))) return false;
        uint256 id = council.count();
        tryAs(validators[1], admin, abi.encodeCall(Council.approve, (id, true)));
        live(1 days);
        return tryAs(thief, admin, abi.encodeCall(Council.make, (id)));
    }

    function thiefSet(uint64 epoch) private view returns (bytes memory) {
        return abi.encodePacked(uint8(3), epoch, uint64(time() + 30 days), uint192(0), uint96(1), thief);
    }

    /// @notice The holder sends a share of what she has. A transfer that `fails` expires on its way and is refunded.
    function cross(bool fromA, uint8 percent, bool fails) public action {
        if (fromA && isWarned()) return;
        uint256 owned = fromA ? a.token.balanceOf(alice) : b.otherToken.balanceOf(alice);
        trySend(side(fromA), owned * bound(percent, 1, 100) / 100, fails ? uint64(time()) : 0);
    }

    /// @notice Bob sends a share of what he has, whatever the warnings. Then the recipients release what is due on A.
    function crossAsBob(bool fromA, uint8 percent) public action {
        address token = fromA ? address(a.token) : address(b.otherToken);
        uint256 amount = balanceOf(token, bob) * (1 + percent % 50) / 100;
        recordIf(trySendAs(bob, side(fromA), token, bob, amount, 0, 0, bob), "Bob sends");
        for (uint256 i = 0; i < duePayouts[A].length; i++) releaseAsRecipient(a, duePayouts[A][i]);
    }

    function deliver(bool fromA) public action {
        carry(side(fromA).id);
        record("deliver");
    }

    function wait(uint8 dayCount) public action {
        live(bound(dayCount, 1, 10) * 1 days);
        record("wait");
    }

    /// @notice A guardian pauses (0, 1) or resumes (2), or an administrator prolongs (3).
    function hold(bool atA, uint8 which, uint8 how) public action {
        Side storage here = side(atA);
        Guarded target = guarded(here, which);
        uint64 chain = other(here.id);
        if (how % 4 == 3) {
            recordIf(rule(here, address(target), abi.encodeCall(Guarded.prolongPause, (chain))), "prolong");
        } else if (tryAs(target.guardian(), address(target), abi.encodeCall(Guarded.setPaused, (chain, how % 4 < 2)))) {
            record(how % 4 < 2 ? "pause" : "resume");
        }
    }

    /// @notice The guardian pauses payouts, and the administrator prolongs the pause after some days.
    function holdLonger(bool atA, uint8 dayCount) public action {
        hold(atA, 2, 0);
        live(dayCount % 7 * uint256(1 days));
        hold(atA, 2, 3);
    }

    /// @notice So tight that every payout waits a week (0, 1), a share of her funds a day (2), or any limit (3).
    function limit(bool atA, uint128 capacity, uint128 perSecond, uint8 how) public action {
        Side storage here = side(atA);
        if (how % 4 < 2) (capacity, perSecond) = (1, 1);
        if (how % 4 == 2) {
            capacity = uint128(FUNDS / (2 + capacity % 20));
            perSecond = capacity / 1 days;
        }
        address token = atA ? address(a.token) : address(b.otherToken);
        bytes memory data = abi.encodeCall(here.bridge.setLimit, (token, other(here.id), capacity, perSecond));
        recordIf(rule(here, address(here.bridge), data), how % 4 == 2 ? "daily limit" : "limit");
    }

    /// @notice Cancels one of the last payouts, or all since it.
    function cancel(bool atA, uint8 back, bool isRange) public action {
        Side storage here = side(atA);
        uint256 last = here.bridge.delayedCount();
        if (last == 0) return;
        uint256 id = last - back % (last < 3 ? last : 3);
        bytes memory data = isRange
            ? abi.encodeCall(TokenBridge.cancelRange, (other(here.id), id, last))
            : abi.encodeCall(TokenBridge.cancel, (id));
        bool isQueued = here.bridge.causeOf(id) != 0;
        recordIf(rule(here, address(here.bridge), data) && isQueued, "cancel");
    }

    /// @notice Tries a price of zero, the least, an ordinary one, the first times two to ten, or any other; and with it the
    /// least, the most, or any gas for a message.
    function price(bool atA, uint56 weiPerGas, uint32 messageGas, uint8 how) public action {
        Side storage here = side(atA);
        uint64 chain = other(here.id);
        (, uint256 centre,) = here.outbox.priceBounds(chain);
        weiPerGas = [0, 1, 1 gwei, uint56(centre * (2 + weiPerGas % 9)), weiPerGas][how % 5];
        messageGas = [550_000, type(uint32).max, messageGas][how / 5 % 3];
        bytes memory data = abi.encodeCall(Prices.setPrice, (chain, weiPerGas, messageGas));
        if (!rule(here, address(here.outbox), data)) return;
        messageGasOf[here.id] = messageGas;
        record("price");
    }

    /// @notice The thief, who can pay any fee, starts or stops filling a stream. Where the price is 0 or 1 wei, the
    /// administrator can help by pricing messages for the most gas.
    function flood(bool fromA, uint8 how) public action {
        isFlooded[side(fromA).id] = how % 4 != 3;
        if (how % 2 == 0) {
            live(1 days);
            price(fromA, 0, 0, 5);
            price(fromA, 0, 0, 6);
        }
        beforeHerTurn();
    }

    /// @dev Each message of a flood weighs the gas that it is priced for, so that a few stand for thousands.
    function beforeHerTurn() internal override {
        for (uint64 id = A; id <= B; id++) {
            // solhint-disable-next-line check-send-result, multiple-sends
            bytes memory data = abi.encodeCall(Outbox.send, (other(id), address(1), 10_000, 0, 0, ""));
            uint256 count = isFlooded[id] && !isReplaced && messageGasOf[id] > 1e8 ? FLOOD_MESSAGES : 0;
            for (uint256 i = 0; i < count; i++) {
                hoax(thief, 1e28);
                (bool isSent, bytes memory index) = address(sideOf(id).outbox).call{value: 1e28}(data);
                if (!isSent) break;
                weightOf[id][abi.decode(index, (uint64))] = messageGasOf[id];
                record("flood");
            }
        }
    }

    /// @notice The weakest validator gives its bond another key.
    function rotate(bool atA) public action {
        StakeRegistry registry = side(atA).registry;
        StakeRegistry.Validator[] memory all = registry.candidates();
        uint256 key = 0x1000 + rotations++;
        secretOf[vm.addr(key)] = key;
        bytes memory proof = proofOf(registry, owner, key);
        vm.prank(vm.addr(key));
        registry.awake();
        for (uint256 i = 0; i < all.length; i++) {
            if (all[i].stake != stakes[3]) continue;
            vm.prank(owner);
            registry.replaceKey(all[i].bridgeKey, vm.addr(key), proof);
            record("rotate");
        }
    }

    /// @notice Announces a replacement, and may withdraw it or an earlier one at once.
    function announce(bool atA, bool withdraws) public action {
        Side storage here = side(atA);
        address outbox = address(here.outbox);
        recordIf(rule(here, outbox, abi.encodeCall(Notices.announceReplacement, (other(here.id)))), "announce");
        if (withdraws) recordIf(rule(here, outbox, abi.encodeCall(Notices.withdrawReplacement, (other(here.id)))), "withdraw");
    }

    /// @notice Tries to install the thief's key by `addSource` (0), `renewTable` (1) or `reanchor` (2, 3), and then to steal.
    /// @param waits whether to wait first for the second in which the notice is due to end
    function replace(bool atA, uint8 how, uint8 back, bool waits) public action {
        Side storage here = side(atA);
        uint64 chain = other(here.id);
        (, uint256 readyAt) = here.outbox.replacementOf(chain);
        if (waits && readyAt > time()) live(readyAt - time());
        (uint64 count,, uint64 epoch,) = here.inbox.stream(chain);
        uint64 kept = count - back % (count + 1);
        bytes memory data = abi.encodeCall(Replacements.reanchor, (chain, thiefSet(epoch + 9), kept, kept));
        if (how % 4 == 0) data = abi.encodeCall(RemoteSets.addSource, (chain, thiefSet(epoch + 9)));
        if (how % 4 == 1) data = abi.encodeCall(Replacements.renewTable, (chain, thiefSet(epoch + 9)));
        if (!rule(here, address(here.inbox), data)) return;
        isReplaced = true;
        record("replace");
        unwind(here, kept);
        forge(atA, false, 0, 0);
    }

    /// @notice Announces a replacement, and tries to make it in the second in which the notice is due to end. Not in the
    /// first half of a run, because little happens after a replacement.
    function takeOver(bool atA, uint8 how, uint8 back) public action {
        if (actionCount < setting("depth") / 2) return;
        announce(atA, false);
        replace(atA, how, back, true);
    }

    function unwind(Side storage here, uint64 kept) private {
        uint64 chain = other(here.id);
        (uint64 count,,,) = here.inbox.stream(chain);
        if (count <= kept) return;
        bytes32[] memory undone = hashesAfter(chain, kept, count);
        tryAs(thief, address(here.inbox), abi.encodeCall(Replacements.unwind, (chain, logged[chain][kept].acc, undone)));
    }

    /// @notice Connects the chain C, whose only validator and whose bridge are the thief.
    function invent(bool atA) public action {
        Side storage here = side(atA);
        rule(here, address(here.outbox), abi.encodeCall(Outbox.open, (C, thief, thief)));
        rule(here, address(here.inbox), abi.encodeCall(RemoteSets.addSource, (C, thiefSet(1))));
        rule(here, address(here.outbox), abi.encodeCall(Prices.setPrice, (C, 0, 550_000)));
        recordIf(rule(here, address(here.bridge), abi.encodeCall(here.bridge.bindPeer, (C, thief))), "invent");
    }

    /// @notice The thief certifies a transfer (0) or a refund (1) of the whole escrow, or the cancellation of a genuine entry (2).
    function forge(bool atA, bool fromC, uint8 what, uint64 index) public action {
        Side storage here = side(atA);
        uint64 source = fromC ? C : other(here.id);
        Entry memory e;
        (e.index,,,) = here.inbox.stream(source);
        e.index++;
        e.payload = abi.encodePacked(A, a.token, a.bridge.escrowed(address(a.token), B), thief, thief);
        index = index % (countOf(here.id) + 1);
        if (what % 3 == 0) {
            (e.sender, e.recipient, e.gasLimit) = (here.bridge.peers(source), address(here.bridge), GAS);
        } else if (what % 3 == 1) {
            e.flags = FLAG_SYSTEM;
            e.payload = abi.encodePacked(uint8(2), index, uint8(2), here.bridge, uint16(0), e.payload);
        } else {
            (e.flags, e.payload) = (FLAG_SYSTEM, abi.encodePacked(uint8(6), logged[here.id][index].hash));
        }
        uint256[] memory signers = new uint256[](1);
        signers[0] = THIEF_KEY;
        recordIf(tryDeliver(source, here.id, e, signers), "forge");
    }

    /// @notice Gives the role of administrator or guardian to the council or the thief.
    function handOver(bool atA, uint8 which, bool toCouncil, bool isGuardian) public action {
        Side storage here = side(atA);
        bytes4 selector = isGuardian ? Guarded.setGuardian.selector : Guarded.setAdmin.selector;
        address to = toCouncil ? address(councils[here.id]) : thief;
        recordIf(rule(here, address(guarded(here, which)), abi.encodeWithSelector(selector, to)), "hand over");
    }

    /// @notice Every other privileged function, with arguments from a pool that the seed picks. Each is tried on all contracts.
    function configure(bool atA, uint256 seed) public action {
        for (uint256 i = 0; i < 14; i++) configureOne(side(atA), i, uint256(keccak256(abi.encode(seed, i))));
    }

    function configureOne(Side storage here, uint256 which, uint256 seed) private {
        bytes memory data = abi.encodePacked(settings(here.bridge)[which]);
        uint256[8] memory pool =
            [uint256(0), 1, other(here.id), C, uint160(thief), uint160(alice), uint160(address(here.token)), 600_000];
        for (uint256 i = 0; i < 5; i++) data = abi.encodePacked(data, pool[(seed >> (3 * i)) % 8]);
        recordIf(tryAs(here.registry.admin(), address(here.registry), data), "configure");
        recordIf(tryAs(here.outbox.admin(), address(here.registry), data), "configure");
        for (uint256 i = 0; i < 3; i++) recordIf(tryAs(guarded(here, i).admin(), address(guarded(here, i)), data), "configure");
    }

    function settings(TokenBridge bridge) private pure returns (bytes4[14] memory) {
        return [
            Streams.setWriters.selector,
            Notices.setBridge.selector,
            Notices.setNoticeSeconds.selector,
            Outbox.setBundleLimits.selector,
            Outbox.open.selector,
            bridge.bindPeer.selector,
            bridge.registerHome.selector,
            bridge.registerWrapped.selector,
            bridge.setArrivalGas.selector,
            Epochs.setRules.selector,
            StakeRegistry.admit.selector,
            Epochs.closeRegistration.selector,
            Epochs.leaveOut.selector,
            Epochs.activate.selector
        ];
    }
}
