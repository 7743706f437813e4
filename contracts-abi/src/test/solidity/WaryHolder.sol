// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {TokenBridge} from "mallard/TokenBridge.sol";
import {Reentry} from "./Reentry.sol";

/// @title Alice, whose token is at home on A. She looks at both chains once a day, and exits when warned
abstract contract WaryHolder is Reentry {
    uint256 internal constant FUNDS = 1000 ether;

    /// @dev Wei that she can pay to go home when warned: twice the first fee, and so nothing where messages were free.
    uint256 internal exitFeeMax;
    uint256 internal connectedAt;
    bool internal isLeaving;

    /// @dev A warning is an announced replacement or a moved price range.
    function warns(Side storage here) private view returns (bool) {
        (uint256 announcedAt,) = here.outbox.replacementOf(other(here.id));
        return announcedAt != 0 || here.outbox.priceRangeMovedAt(other(here.id)) > connectedAt;
    }

    function isWarned() internal view returns (bool) {
        return isLeaving || isReplaced || warns(a) || warns(b);
    }

    /// @dev Sends her tokens to her own account on the other chain, if the bridge takes them and she can pay.
    function trySend(Side storage from, uint256 amount, uint64 deadline) internal {
        address token = from.id == A ? address(a.token) : address(b.otherToken);
        uint64 to = other(from.id);
        if (amount == 0) return;
        uint256 fee = 0;
        try from.bridge.quote(to, 0, 0) returns (uint256 quoted) {
            fee = quoted;
        } catch {
            return;
        }
        if (from.id == B && !isLeaving && fee > exitFeeMax) return;
        vm.deal(alice, fee);
        // solhint-disable-next-line check-send-result
        bytes memory data = abi.encodeCall(TokenBridge.send, (token, to, alice, amount, deadline, 0, "", alice));
        vm.prank(alice, alice);
        (bool isSent,) = address(from.bridge).call{value: fee}(data);
        if (isSent && deadline != 0) pass(1);
        recordIf(isSent && !isLeaving, from.id == A ? "deposit" : "exit");
    }

    function releaseAll(Side storage here) private {
        for (uint256 id = here.bridge.delayedCount(); id > settledId[here.id]; id--) {
            (,, address recipient,,) = here.bridge.delayed(id);
            if (recipient != alice) continue;
            recordIf(tryAs(alice, address(here.bridge), abi.encodeCall(here.bridge.release, (id))), "release");
        }
    }

    /// @dev Lets time pass. After each day, and at the end, validators and the holder do their work.
    function live(uint256 duration) internal {
        for (uint256 end = time() + duration; time() < end;) {
            pass(end - time() < 1 days ? end - time() : 1 days);
            endEpochIfDue(a);
            endEpochIfDue(b);
            carry(A);
            carry(B);
            claimAll();
            releaseAll(a);
            releaseAll(b);
            beforeHerTurn();
            if (isWarned()) trySend(b, b.otherToken.balanceOf(alice), 0);
            carry(B);
            carry(A);
        }
    }

    /// @dev What others do every day, just before she acts.
    function beforeHerTurn() internal virtual;

    /// @dev What waits on A to be paid to her.
    function reserved() internal view returns (uint256 sum) {
        for (uint256 id = a.bridge.delayedCount(); id > 0; id--) {
            (address token,, address recipient,, uint256 amount) = a.bridge.delayed(id);
            if (recipient == alice && token == address(a.token)) sum += amount;
        }
    }
}
