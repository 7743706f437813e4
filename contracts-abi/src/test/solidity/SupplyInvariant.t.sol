// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {BridgedToken} from "mallard/BridgedToken.sol";
import {SystemPayload} from "mallard/SystemPayload.sol";
import {Transfer, TransferPayload} from "mallard/TransferPayload.sol";
import {Entry, FLAG_SYSTEM} from "mallard/Types.sol";
import {BlockingToken, FeeToken, PickyWallet, Swallower} from "./TokenReceivers.sol";
import {TokenWorld} from "./TokenWorld.sol";

/// The invariant that the tests hunt: whatever users, guardians and administrators do, in whatever order messages cross,
/// every token is in exactly one place, and what stands for it elsewhere never exceeds what is held for it.
contract SupplyInvariant is TokenWorld {
    uint256 private constant SUPPLY = 1000 ether;
    // The last one takes coins only at times.
    address[4] private users;
    address private refuser;
    address private swallower;
    // At home on A: a plain token, one that takes a fee, one that blocks accounts, and the coin. One balance can't be the coin
    // of two chains, so that of B is left out.
    address[4] private tokens;
    BridgedToken[4] private twins;

    function setUp() public override {
        super.setUp();
        users = [alice, bob, makeAddr("carol"), address(new PickyWallet())];
        refuser = deployShipped("RevertingReceiver", "");
        swallower = address(new Swallower());
        tokens = [address(a.token), address(new FeeToken()), address(new BlockingToken()), COIN];
        twins[0] = b.otherToken;
        twins[3] = b.otherCoin;
        for (uint256 i = 1; i < 3; i++) {
            FeeToken(tokens[i]).mint(alice, SUPPLY);
            a.bridge.registerHome(tokens[i]);
            twins[i] = BridgedToken(b.bridge.registerWrapped(A, tokens[i], "", "", 18));
        }
        b.token.mint(bob, SUPPLY);
        for (uint256 i = 0; i < 4; i++) {
            vm.startPrank(users[i]);
            for (uint256 j = 0; j < 3; j++) IERC20(tokens[j]).approve(address(a.bridge), type(uint256).max);
            b.token.approve(address(b.bridge), type(uint256).max);
            vm.stopPrank();
        }
        targetContract(address(this));
        bytes4[] memory selectors = new bytes4[](5);
        selectors[0] = this.sendSome.selector;
        selectors[1] = this.carry.selector;
        selectors[2] = this.disturb.selector;
        selectors[3] = this.releaseOne.selector;
        selectors[4] = this.payElsewhere.selector;
        targetSelector(FuzzSelector(address(this), selectors));
    }

    function side(bool atA) private view returns (Side storage) {
        return atA ? a : b;
    }

    function tokenOf(bool atA, uint256 which) private view returns (address) {
        which %= 5;
        if (which == 4) return address(atA ? a.otherToken : BridgedToken(address(b.token)));
        return atA ? tokens[which] : address(twins[which]);
    }

    /// To an account, to one that refuses or ignores the call, or to one that only the other side knows to be wrong.
    function recipientOf(bool atA, uint256 token, uint256 which) private view returns (address) {
        which %= 8;
        if (which < 4) return users[which];
        if (which == 4) return refuser;
        if (which == 5) return swallower;
        return which == 6 ? address(side(!atA).inbox) : tokenOf(!atA, (token % 5 + 1) % 3);
    }

    function sendSome(uint256 who, bool fromA, uint256 which, uint256 to, uint256 amount, uint256 how) external {
        address from = users[who % 4];
        address refundTo = users[(who >> 128) % 4];
        address token = tokenOf(fromA, which);
        uint256 owned = token == COIN ? from.balance : IERC20(token).balanceOf(from);
        if (owned == 0 || side(fromA).bridge.isPaused(fromA ? B : A)) return;
        PickyWallet(payable(users[3])).setWilling(true);
        BlockingToken(tokens[2]).setBlocked(address(0));
        amount = bound(amount, 1, owned);
        uint64 deadline = how % 4 == 0 ? uint64(time() + 1) : 0;
        address recipient = recipientOf(fromA, which, to);
        bytes memory data = how % 4 == 1 || recipient == swallower ? bytes("x") : bytes("");
        transfer(side(fromA), from, token, recipient, amount, deadline, data, refundTo);
        if (deadline != 0) pass(2);
    }

    /// Carries some of what waits to cross, in one direction.
    function carry(bool fromA, uint256 some) external {
        uint64 source = fromA ? A : B;
        uint256 last = sentCount(source);
        (uint64 count,,,) = inboxFor(source).stream(source);
        if (last == count) return;
        last = count + 1 + some % (last - count);
        submit(source, entriesOf(source, count + 1, last), certify(source, last, ALL));
    }

    /// Pause, resume, limits, accounts that take nothing, time.
    function disturb(bool atA, uint256 what, uint256 which, uint128 capacity, uint256 wait) external {
        pass(wait % 50);
        what %= 8;
        if (what < 3) pauseIfRested(side(atA), what == 0);
        else if (what < 5) side(atA).bridge.setLimit(tokenOf(atA, which), atA ? B : A, capacity % 300 ether, 1 ether);
        else if (what == 5) PickyWallet(payable(users[3])).setWilling(false);
        else if (what == 6) BlockingToken(tokens[2]).setBlocked(users[which % 4]);
    }

    function pauseIfRested(Side storage here, bool paused) private {
        vm.prank(guardian);
        try here.bridge.setPaused(here.id == A ? B : A, paused) {} catch {}
    }

    function releaseOne(bool atA, uint256 id) external {
        releaseIfReady(side(atA), id % (side(atA).bridge.delayedCount() + 1));
    }

    /// Whoever is owed has it paid elsewhere; whoever is not is refused.
    function payElsewhere(bool atA, uint256 id, uint256 who, uint256 to) external {
        Side storage s = side(atA);
        id %= s.bridge.delayedCount() + 1;
        (,, address recipient,,) = s.bridge.delayed(id);
        vm.prank(users[who % 4]);
        try s.bridge.releaseTo(id, users[to % 3]) {
            assertEq(users[who % 4], recipient);
        } catch {}
    }

    /// Every home token and coin is with its users or held by the bridge, and none was made or lost.
    function invariant_homeTokensAreConserved() public view {
        for (uint256 i = 0; i < 3; i++) assertEq(IERC20(tokens[i]).totalSupply(), SUPPLY);
        assertEq(b.token.totalSupply(), SUPPLY);
        uint256 coins = address(a.bridge).balance;
        for (uint256 i = 0; i < 4; i++) coins += users[i].balance;
        assertEq(coins, SUPPLY);
    }

    /// Who ignores a call keeps nothing, and no token holds any other.
    function invariant_nothingIsWhereNobodyGetsIt() public view {
        for (uint256 i = 0; i < 5; i++) {
            check(tokenOf(true, i), a);
            check(tokenOf(false, i), b);
        }
    }

    function check(address token, Side storage here) private view {
        for (uint256 i = 0; i < 3; i++) {
            address other = tokenOf(here.id == A, i);
            assertEq(token == COIN ? other.balance : IERC20(token).balanceOf(other), 0);
        }
        assertEq(token == COIN ? swallower.balance : IERC20(token).balanceOf(swallower), 0);
    }

    /// What is held for a chain is what it has minted, what is on its way there or back, and what waits there.
    function invariant_whatIsHeldIsWhatIsElsewhere() public {
        collect();
        for (uint256 i = 0; i < 4; i++) check(a, b, A, tokens[i], twins[i]);
        check(b, a, B, address(b.token), a.otherToken);
    }

    /// What the bridge owns is what it holds for other chains and what it owes here.
    function invariant_theBridgeOwnsWhatItOwes() public view {
        for (uint256 i = 0; i < 4; i++) checkOwned(a, B, tokens[i]);
        checkOwned(b, A, address(b.token));
    }

    function checkOwned(Side storage here, uint64 there, address token) private view {
        address bridge = address(here.bridge);
        uint256 owned = token == COIN ? bridge.balance : IERC20(token).balanceOf(bridge);
        assertEq(owned, here.bridge.escrowed(token, there) + delayedOf(here, token));
    }

    function check(Side storage home, Side storage abroad, uint64 homeChain, address token, BridgedToken twin) private {
        uint256 minted = twin.totalSupply();
        uint256 waiting = delayedOf(abroad, address(twin));
        uint256 crossing = inFlight(A, homeChain, token) + inFlight(B, homeChain, token);
        assertEq(home.bridge.escrowed(token, abroad.id), minted + waiting + crossing);
    }

    /// Amounts in transfers and refunds that have left one chain and not been taken up by the other, and in refunds that
    /// will leave. Failed entries have become refund entries in the same transaction.
    function inFlight(uint64 source, uint64 homeChain, address homeToken) private returns (uint256 amount) {
        (uint64 count,,,) = inboxFor(source).stream(source);
        uint256 last = sentCount(source);
        if (count == last) return 0;
        Entry[] memory entries = entriesOf(source, count + 1, last);
        for (uint256 i = 0; i < entries.length; i++) {
            bytes memory payload = entries[i].payload;
            bool isSystem = entries[i].flags & FLAG_SYSTEM != 0;
            if (isSystem && payload[0] != 0x02) continue;
            Transfer memory t = this.transferIn(payload, isSystem);
            if (t.homeChain == homeChain && t.homeToken == homeToken) amount += t.amount;
        }
    }

    function transferIn(bytes calldata payload, bool isAnswer) external pure returns (Transfer memory t) {
        if (isAnswer) (,,,, payload) = SystemPayload.decodeAnswer(payload);
        return TransferPayload.decode(payload);
    }

    function delayedOf(Side storage s, address token) private view returns (uint256 amount) {
        for (uint256 id = 1; id <= s.bridge.delayedCount(); id++) {
            (address waiting,,,, uint256 value) = s.bridge.delayed(id);
            if (waiting == token) amount += value;
        }
    }

    /// When all has crossed and nothing is paused, limited or refused, nothing is left on the way.
    function afterInvariant() public {
        for (uint256 i = 0; i < 5; i++) {
            a.bridge.setLimit(tokenOf(true, i), B, 0, 0);
            b.bridge.setLimit(tokenOf(false, i), A, 0, 0);
        }
        PickyWallet(payable(users[3])).setWilling(true);
        BlockingToken(tokens[2]).setBlocked(address(0));
        pause(a, false);
        pause(b, false);
        settle();
        releaseAll(a);
        releaseAll(b);
        for (uint256 i = 0; i < 4; i++) assertEq(a.bridge.escrowed(tokens[i], B), twins[i].totalSupply());
        assertEq(b.bridge.escrowed(address(b.token), A), a.otherToken.totalSupply());
    }

    function releaseAll(Side storage s) private {
        for (uint256 id = 1; id <= s.bridge.delayedCount(); id++) {
            (,,,, uint256 amount) = s.bridge.delayed(id);
            if (amount != 0) release(s, id);
        }
    }
}
