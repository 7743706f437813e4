// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Entry, FLAG_SYSTEM} from "mallard/Types.sol";
import {HolderHandler} from "./HolderHandler.sol";

/// The holder invariant with forgers: B's validators sign whatever they like, and are B's council too. A's administrator is
/// honest, has set a rate limit, and cancels each day the payouts that B never sent. Then every wrapped token stays backed.
contract ForgerInvariant is HolderHandler {
    function setUp() public override {
        super.setUp();
        a.bridge.setLimit(address(a.token), B, 1, 1);
        b.bridge.setLimit(address(b.otherToken), A, 1, 1);
        bytes4[] memory selectors = new bytes4[](6);
        selectors[0] = this.cross.selector;
        selectors[1] = this.deliver.selector;
        selectors[2] = this.passADay.selector;
        selectors[3] = this.lie.selector;
        selectors[4] = this.lie.selector;
        selectors[5] = this.governB.selector;
        targetContract(address(this));
        targetSelector(FuzzSelector(address(this), selectors));
    }

    /// The sets expire after 30 days, and a run is shorter than that.
    function passADay() public move {
        if (time() < connectedAt + 25 days) live(1 days);
    }

    /// B's council changes its limit, pauses or resumes payouts, announces or withdraws a replacement, or cancels a payout.
    /// Using the notice is beyond any limit (docs/SECURITY.md), so a run ends before that.
    function governB(uint8 what, uint8 how) public move {
        if (time() > connectedAt + 25 days) return;
        if (b.bridge.admin() != address(councils[B])) b.bridge.setAdmin(address(councils[B]));
        if (what % 4 == 0) limit(false, 0, 0, how);
        else if (what % 4 == 1) hold(false, 2, how);
        else if (what % 4 == 2) announce(false, how % 2 == 0);
        else cancel(false, how, false);
    }

    /// B's validators certify a transfer (0, 1), a refund (2) or a cancellation (3). They make up its payload or copy one, and
    /// choose the flags and the deadline.
    function lie(uint8 what, uint8 flags, bool isExpired, uint64 index, uint256 amount) public move {
        Entry memory e;
        (e.index,,,) = a.inbox.stream(B);
        e.index++;
        e.payload = abi.encodePacked(A, a.token, bound(amount, 1 ether, 2 * FUNDS), thief, thief);
        index %= countOf(A) + 1;
        if (what % 4 < 2) {
            if (what % 4 == 1 && e.index <= countOf(B)) e.payload = logged[B][e.index].entry.payload;
            (e.sender, e.recipient, e.gasLimit) = (address(b.bridge), address(a.bridge), GAS);
            (e.flags, e.deadline) = (flags % 8, isExpired ? 1 : 0);
        } else if (what % 4 == 2) {
            if (isExpired) e.payload = logged[A][index].entry.payload;
            e.flags = FLAG_SYSTEM;
            e.payload = abi.encodePacked(uint8(2), index, uint8(2), a.bridge, uint16(0), e.payload);
        } else {
            (e.flags, e.payload) = (FLAG_SYSTEM, abi.encodePacked(uint8(6), logged[A][index].hash));
        }
        isDiverged[B] = true;
        assertTrue(tryDeliver(B, A, e, trustedKeys(B)), "two thirds of the stake can forge");
    }

    /// Cancels what waits on A and did not come from an entry that B has sent.
    function beforeHerTurn() internal override {
        for (uint256 id = a.bridge.delayedCount(); id > 0; id--) {
            bool isSent = false;
            for (uint64 i = countOf(B); i > 0; i--) isSent = isSent || logged[B][i].hash == a.bridge.causeOf(id);
            if (!isSent && a.bridge.causeOf(id) != 0) a.bridge.cancel(id);
        }
    }

    function waiting(Side storage here) private view returns (uint256 sum) {
        for (uint256 id = here.bridge.delayedCount(); id > 0; id--) {
            (,,,, uint256 amount) = here.bridge.delayed(id);
            sum += amount;
        }
    }

    /// forge-config: default.invariant.runs = 24
    /// forge-config: default.invariant.depth = 30
    function invariant_forgersUnderARateLimitMintNothing() public view {
        assertEq(a.token.balanceOf(thief) + b.otherToken.balanceOf(thief), 0, "the forgers have nothing");
        assertLe(b.otherToken.totalSupply() + waiting(b), a.token.balanceOf(address(a.bridge)), "all is backed");
    }
}
