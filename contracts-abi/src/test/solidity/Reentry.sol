// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {TokenBridge} from "mallard/TokenBridge.sol";
import {ITokenReceiver} from "mallard/app/ITokenReceiver.sol";
import {Campaign} from "./Campaign.sol";
import {LiveStreams} from "./LiveStreams.sol";

/// @title Gives control to the suite that created it, in the middle of a call from the bridge
abstract contract CallsBack {
    /// @dev Kept back, so that a payment does not fail only because the re-entering call ran out of gas.
    uint256 private constant RESERVE_GAS = 80_000;

    address private immutable SUITE = msg.sender;

    function callBack(bool isToken) internal {
        if (gasleft() < RESERVE_GAS + 10_000) return;
        bytes memory data = abi.encodeCall(Reentry.onCallback, (msg.sender, isToken));
        (bool ok, bytes memory accepts) = SUITE.call{gas: gasleft() - RESERVE_GAS}(data);
        require(!ok || abi.decode(accepts, (bool)), "refused");
    }
}

/// @title A recipient that re-enters when it gets the native token or a transfer with a call
contract ReenteringAccount is CallsBack, ITokenReceiver {
    receive() external payable {
        callBack(false);
    }

    function onTokenReceived(address, uint256, uint64, address, bytes calldata) external returns (bytes4) {
        callBack(false);
        return ITokenReceiver.onTokenReceived.selector;
    }
}

/// @title A token that re-enters before and after it moves a balance, as ERC-777 does. It has the storage of `TestToken`
contract ReenteringToken is ERC20("Re-entering", "R"), CallsBack {
    function mint(address to, uint256 amount) external {
        _mint(to, amount);
    }

    function _update(address from, address to, uint256 amount) internal override {
        bool isBefore = uint256(keccak256(abi.encode(amount, balanceOf(to)))) % 2 == 0;
        if (isBefore) callBack(true);
        super._update(from, to, amount);
        if (!isBefore) callBack(true);
    }
}

/// @title Lets recipients and tokens re-enter any function of the TokenBridge that called them
/// @notice The function and its arguments are drawn from the fuzzer's arguments to the current action, so a sequence can be
/// replayed and shrunk. Nothing re-enters in a scripted test or after a run, because those calls have no arguments.
abstract contract Reentry is Campaign, LiveStreams {
    uint256 private constant CALLBACK_DEPTH_MAX = 2;
    uint256 private constant CALL_KINDS = 10;

    /// @dev Whether recipients and tokens may re-enter or refuse a payment now.
    bool internal isHostile;
    /// @dev The sum of the fees of `trySendAs`.
    uint256 internal feesPaid;
    /// @dev No payout up to this id is still queued.
    mapping(uint64 chain => uint256 id) internal settledId;
    /// @dev Payouts that were due when the action began. A callback has too little gas to look for them.
    mapping(uint64 chain => uint256[] ids) internal duePayouts;
    mapping(uint64 chain => mapping(uint256 scan => mapping(address token => uint256))) private queuedSums;
    uint256 private scans;
    uint256 private dice;
    /// @dev Below `CALL_KINDS`, the kind of call that every callback of this action makes. Otherwise each draws its own.
    uint256 private habit;
    uint256 private callbackDepth;
    bool private isGuardPassed;

    /// @dev Sends some transfer from a chain, if the bridge takes it.
    function sendAny(Side storage from) internal virtual returns (bool ok);

    /// @dev Makes some call of a chain's administrator or guardian, if they collude with the re-entering contracts.
    function governAny(Side storage) internal virtual returns (bool ok) {
        return false;
    }

    function refusesPayment() internal virtual returns (bool) {
        return false;
    }

    function beforeAction() internal virtual override {
        vm.recordLogs();
        dice = uint256(keccak256(msg.data));
        habit = roll(2 * CALL_KINDS);
        isHostile = msg.data.length > 4;
    }

    function afterAction() internal virtual override {
        isHostile = false;
        readLogs();
        scanPayouts();
        assertFalse(isGuardPassed, "only its role calls a privileged function");
    }

    /// @dev Finds the due payouts, sums up the queued ones, and checks that none has to wait over 7 days.
    function scanPayouts() internal {
        scans++;
        scanPayouts(a);
        scanPayouts(b);
    }

    function scanPayouts(Side storage here) private {
        delete duePayouts[here.id];
        uint256 last = here.bridge.delayedCount();
        for (uint256 id = settledId[here.id] + 1; id <= last; id++) {
            (address token, uint64 readyAt,,, uint256 amount) = here.bridge.delayed(id);
            if (amount == 0) {
                if (id == settledId[here.id] + 1) settledId[here.id] = id;
                continue;
            }
            assertLe(readyAt, time() + 7 days, "no payout waits over 7 days");
            if (readyAt <= time()) duePayouts[here.id].push(id);
            queuedSums[here.id][scans][token] += amount;
        }
    }

    /// @dev A number below `sides`.
    function roll(uint256 sides) internal returns (uint256) {
        dice = uint256(keccak256(abi.encode(dice)));
        return dice % sides;
    }

    /// @dev Mostly one of the last few numbers from 1 to `count`; 0 if there is none.
    function recent(uint256 count) internal returns (uint256) {
        if (count == 0) return 0;
        return count - roll(roll(8) == 0 || count < 3 ? count : 3);
    }

    function onCallback(address caller, bool isToken) external returns (bool accepts) {
        if (!isHostile || callbackDepth == CALLBACK_DEPTH_MAX) return true;
        if (caller != address(a.bridge) && caller != address(b.bridge)) return true;
        // A refusal reverts this call's rolls too. The payout that it queues gives the next call other ones.
        dice ^= TokenBridge(caller).delayedCount();
        if (refusesPayment()) return false;
        callbackDepth++;
        string memory done = callAny(caller == address(a.bridge) ? a : b);
        callbackDepth--;
        record(string.concat("re-entered ", done));
        record(isToken ? "token re-entered" : "recipient re-entered");
        return true;
    }

    /// @dev If a transfer is refused, or no payout is found, it makes another kind of call.
    /// @return done the kind of call
    function callAny(Side storage here) private returns (string memory done) {
        uint256 which = habit < CALL_KINDS ? habit : roll(CALL_KINDS);
        if (which < 4 && sendAny(here)) return "send";
        if (which >= 4 && which < 8) {
            uint256 id = anyPayout(here);
            if (here.bridge.causeOf(id) != 0) {
                releaseAsRecipient(here, id);
                return "release";
            }
        }
        if (which < 9 && governAny(here)) return "governance";
        callAsOutsider(here);
        return "without a role";
    }

    /// @dev The id of a due payout, or of a recent one.
    function anyPayout(Side storage here) internal returns (uint256) {
        uint256[] storage due = duePayouts[here.id];
        return due.length != 0 && roll(4) != 0 ? due[recent(due.length) - 1] : recent(here.bridge.delayedCount());
    }

    /// @dev The recipient calls `release` or `releaseTo`.
    function releaseAsRecipient(Side storage here, uint256 id) internal returns (bool ok) {
        (,, address recipient,,) = here.bridge.delayed(id);
        if (recipient == address(0)) return false;
        bytes memory data =
            roll(2) == 0 ? abi.encodeCall(here.bridge.release, (id)) : abi.encodeCall(here.bridge.releaseTo, (id, recipient));
        return tryAs(recipient, address(here.bridge), data);
    }

    /// @dev Every other function that changes state. Only `recheck`, and `cancel` for a void payout, may succeed.
    function callAsOutsider(Side storage here) private {
        TokenBridge bridge = here.bridge;
        uint64 chain = other(here.id);
        uint256 which = roll(14);
        bytes memory data;
        if (which == 0) data = abi.encodeCall(bridge.recheck, (chain));
        else if (which == 1) data = abi.encodeCall(bridge.cancel, (recent(bridge.delayedCount())));
        else data = privilegedCall(here, which - 2);
        if (tryAs(msg.sender, address(bridge), data) && which > 1) isGuardPassed = true;
    }

    function privilegedCall(Side storage here, uint256 which) private view returns (bytes memory) {
        TokenBridge bridge = here.bridge;
        uint64 chain = other(here.id);
        bytes memory payload = abi.encodePacked(here.id, here.token, uint256(1), alice, alice);
        if (which == 0) return abi.encodeCall(bridge.onMessageDelivered, (chain, 1, bridge.peers(chain), payload));
        if (which == 1) return abi.encodeCall(bridge.onReceipt, (chain, 1, 2, "", payload));
        if (which == 2) return abi.encodeCall(bridge.cancelRange, (chain, 1, 1));
        if (which == 3) return abi.encodeCall(bridge.setLimit, (address(here.token), chain, 0, 0));
        if (which == 4) return abi.encodeCall(bridge.setPaused, (chain, false));
        if (which == 5) return abi.encodeCall(bridge.prolongPause, (chain));
        if (which == 6) return abi.encodeCall(bridge.setGuardian, (alice));
        if (which == 7) return abi.encodeCall(bridge.setAdmin, (alice));
        if (which == 8) return abi.encodeCall(bridge.setArrivalGas, (chain, 200_000));
        if (which == 9) return abi.encodeCall(bridge.bindPeer, (7, alice));
        if (which == 10) return abi.encodeCall(bridge.registerHome, (address(sideOf(chain).token)));
        return abi.encodeCall(bridge.registerWrapped, (7, alice, "", "", 18));
    }

    /// @dev Sends a transfer, if the bridge takes it. The sender pays the fee: `vm.deal` would outlast a revert.
    /// @param gas_ for the call at the recipient; 0 for a transfer without a call
    function trySendAs(
        address sender,
        Side storage from,
        address token,
        address to,
        uint256 amount,
        uint64 deadline,
        uint32 gas_,
        address refundTo
    ) internal returns (bool ok) {
        // solhint-disable-next-line check-send-result
        bytes memory data = abi.encodeCall(TokenBridge.send, (token, other(from.id), to, amount, deadline, gas_, "", refundTo));
        uint256 fee = feeOrZero(from, gas_);
        uint256 value = token == COIN ? fee + amount : fee;
        if (sender.balance < value) return false;
        vm.prank(sender);
        (ok,) = address(from.bridge).call{value: value}(data);
        // solhint-disable-next-line reentrancy
        if (ok) feesPaid += fee;
    }

    /// @dev A full stream has no quote.
    function feeOrZero(Side storage from, uint32 callGas) private view returns (uint256) {
        try from.bridge.quote(other(from.id), callGas, 0) returns (uint256 fee) {
            return fee;
        } catch {
            return 0;
        }
    }

    function balanceOf(address token, address account) internal view returns (uint256) {
        return token == COIN ? account.balance : ERC20(token).balanceOf(account);
    }

    /// @dev The sum of a token's queued payouts after the last action.
    function queued(Side storage here, address token) internal view returns (uint256) {
        return queuedSums[here.id][scans][token];
    }
}
