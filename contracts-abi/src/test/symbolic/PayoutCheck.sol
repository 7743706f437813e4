// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {BridgeHarness} from "./BridgeHarness.sol";

/// @title A token that calls its creator after each transfer, as ERC-777 does. It needs no approval
contract HookedToken {
    address private immutable HOLDER = msg.sender;

    mapping(address account => uint256) public balanceOf;

    constructor() {
        balanceOf[msg.sender] = 1 << 100;
    }

    function transfer(address to, uint256 amount) external returns (bool) {
        return transferFrom(msg.sender, to, amount);
    }

    function transferFrom(address from, address to, uint256 amount) public returns (bool) {
        balanceOf[from] -= amount;
        balanceOf[to] += amount;
        (bool ok,) = HOLDER.call("");
        require(ok, "refused");
        return true;
    }
}

/// @title Payments to a recipient that accepts them, refuses them, or re-enters the bridge
contract PayoutCheck is BridgeHarness {
    uint8 private constant ACCEPT = 0;
    uint8 private constant REFUSE = 1;

    HookedToken private hooked;
    /// @dev What the next payment causes: `ACCEPT`, `REFUSE`, or else one of the calls of `call`.
    uint8 private reaction;
    uint96 private reactionAmount;

    function setUp() public override {
        super.setUp();
        hooked = new HookedToken();
        bridge.registerHome(address(hooked));
    }

    // solhint-disable-next-line no-complex-fallback
    receive() external payable {
        uint8 chosen = reaction;
        if (chosen == ACCEPT) return;
        require(chosen != REFUSE, "refused");
        reaction = ACCEPT;
        call(chosen, reactionAmount);
    }

    /// @dev The functions that move funds, apart from those of the Inbox.
    function call(uint8 which, uint96 amount) private {
        if (which == 2) tryCall(abi.encodeCall(bridge.release, (1)), 0);
        else if (which == 3) tryCall(abi.encodeCall(bridge.releaseTo, (2, PLAIN)), 0);
        else if (which == 4) tryCall(abi.encodeCall(bridge.cancel, (1)), 0);
        else tryDeposit(amount, address(this));
    }

    function balanceOf(address account) private view returns (uint256) {
        return token == NATIVE ? account.balance : hooked.balanceOf(account);
    }

    /// @notice The bridge's balance equals its escrow and its queued payouts.
    /// @dev Bounds: the native token or an ERC-20, and positive amounts of 32 bits. After two deposits, with a refund and a transfer
    /// queued, and paused or not, comes one of: an arrival, an answer to either deposit, `release`, `releaseTo`, `cancel`
    /// or a deposit. Its payment is accepted, is refused, or re-enters one of the last four. No rate limit.
    function check_theBalanceCoversEscrowAndQueuedPayouts(
        bool isNative,
        bool isPaused,
        uint32[5] memory amounts,
        uint8 which,
        uint8 reaction_
    ) public {
        for (uint256 i = 0; i < amounts.length; i++) VM.assume(amounts[i] != 0);
        if (!isNative) token = address(hooked);
        VM.assume(tryDeposit(amounts[0], address(this)) && tryDeposit(amounts[1], address(this)));
        bridge.setPaused(REMOTE, true);
        VM.assume(tryAnswer(1, amounts[0], address(this)) && tryArrive(amounts[2], address(this)));
        if (!isPaused) bridge.setPaused(REMOTE, false);

        (reaction, reactionAmount) = (reaction_, amounts[4]);
        if (which == 0) tryArrive(amounts[3], address(this));
        else if (which == 1) tryAnswer(1, amounts[0], address(this));
        else if (which == 6) tryAnswer(2, amounts[1], address(this));
        else call(which, amounts[3]);

        uint256 owed = bridge.escrowed(token, REMOTE);
        for (uint256 id = bridge.delayedCount(); id > 0; id--) {
            (,,,, uint256 amount) = bridge.delayed(id);
            unchecked {
                owed += amount;
            }
        }
        assert(balanceOf(address(bridge)) == owed);
    }

    /// @notice However often a deposit's failure is reported, the bridge pays at most its amount.
    /// @dev Bounds: the native token, and amounts of 96 bits. Two answers, of which the first may arrive during a pause, and
    /// then the release of both payouts. The answers' payments and the first release's are each accepted, refused, or
    /// re-enter `release` or `releaseTo`. No rate limit.
    function check_aRefundIsPaidOnce(uint96 others, uint96 amount, bool isPaused, uint8[3] memory reactions) public {
        for (uint256 i = 0; i < reactions.length; i++) VM.assume(reactions[i] < 4);
        VM.assume(tryDeposit(others, PLAIN) && tryDeposit(amount, address(this)));
        if (isPaused) bridge.setPaused(REMOTE, true);
        for (uint256 i = 0; i < 2; i++) {
            reaction = reactions[i];
            tryAnswer(2, amount, address(this));
            bridge.setPaused(REMOTE, false);
        }
        reaction = reactions[2];
        tryCall(abi.encodeCall(bridge.release, (2)), 0);
        reaction = ACCEPT;
        tryCall(abi.encodeCall(bridge.release, (1)), 0);
        assert(address(bridge).balance >= others);
    }
}
