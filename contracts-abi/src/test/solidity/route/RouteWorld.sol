// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Entry} from "mallard/Types.sol";
import {RouteCustody} from "mallard/route/RouteCustody.sol";
import {RoutePayouts} from "mallard/route/RoutePayouts.sol";
import {TokenRoute} from "mallard/route/TokenRoute.sol";
import {ThreeChains} from "./ThreeChains.sol";

/// @title A route across three chains, whose issuer is the test
abstract contract RouteWorld is ThreeChains {
    /// @param amount in the source's unit
    struct Transfer {
        uint64 source;
        uint64 to;
        uint64 index;
        uint256 amount;
        address refundTo;
        address recipient;
    }

    address internal constant NATIVE = address(0);
    uint128 internal constant UNLIMITED = 1e36;
    address internal constant ALICE = address(0xa11ce);
    address internal constant BOB = address(0xb0b);
    address internal constant THIEF = address(0xbad);
    address internal constant VERIFIER = address(0x5afe);

    mapping(uint64 chain => TokenRoute) internal routes;

    /// @dev Alice has 1000 tokens on A, which locks them. B mints a new token with 6 decimals, and C pays from a reserve.
    function deployUsualRoute() internal {
        deployRoute(A, RouteCustody.Mode.Lock, address(a.token));
        deployRoute(B, RouteCustody.Mode.Erc7802, NATIVE);
        deployRoute(C, RouteCustody.Mode.Reserve, NATIVE);
        linkAll();
        vm.deal(address(routes[C]), 1000 ether);
        a.token.mint(ALICE, 1000 ether);
    }

    /// @param token zero for the native token or, with `Erc7802`, for a new token with 6 decimals
    function deployRoute(uint64 chain, RouteCustody.Mode mode, address token) internal {
        routes[chain] = deployRouteOn(address(sideOf(chain).outbox), RouteCustody.Custody(mode, token, 6, "Routed", "RT"));
    }

    /// @dev Reverts with the constructor's error.
    function deployRouteOn(address outbox, RouteCustody.Custody memory custody) public returns (TokenRoute) {
        return deployRouteOn(outbox, custody, address(0));
    }

    /// @dev The constructor of 0.5.0 ignores the last argument.
    function deployRouteOn(address outbox, RouteCustody.Custody memory custody, address predecessor)
        public
        returns (TokenRoute route)
    {
        bytes memory arguments = abi.encode(outbox, this, guardian, address(0), custody, predecessor);
        bytes memory code = bytes.concat(shippedCode("TokenRoute"), arguments);
        assembly ("memory-safe") {
            route := create(0, add(code, 32), mload(code))
            if iszero(route) {
                let reason := mload(0x40)
                returndatacopy(reason, 0, returndatasize())
                revert(reason, returndatasize())
            }
        }
    }

    function linkAll() internal {
        for (uint256 i = 0; i < 6; i++) {
            (uint64 here, uint64 there) = streamAt(i);
            TokenRoute peer = routes[there];
            if (address(routes[here]) == address(0) || address(peer) == address(0)) continue;
            routes[here].link(there, address(peer), peer.decimals(), peer.mode() == RouteCustody.Mode.Lock, UNLIMITED, 1);
            if (!isReleased(here)) routes[here].setOpen(there, true);
        }
    }

    /// @dev Whether a route has the code of release 0.5.0, which lacks `setOpen` and `cancelAll`.
    function isReleased(uint64 chain) internal view returns (bool) {
        (bool ok,) = address(routes[chain]).staticcall(abi.encodeCall(routes[chain].successor, ()));
        return !ok;
    }

    function setVerifier(uint64 chain, address verifier) internal {
        routes[chain].setRoles(address(this), guardian, verifier);
    }

    /// @dev Alice sends to Bob.
    function send(uint64 source, uint64 to, uint256 amount) internal returns (Transfer memory) {
        return sendAs(ALICE, Transfer(source, to, 0, amount, ALICE, BOB), 0);
    }

    /// @dev Alice sends to herself, and the transfer arrives.
    function move(uint64 source, uint64 to, uint256 amount) internal {
        sendAs(ALICE, Transfer(source, to, 0, amount, ALICE, ALICE), 0);
        assertEq(relay(source, to), bytes4(0), "the transfer arrives");
    }

    /// @dev The sender is given the fee, so that balances show only transfers.
    function sendAs(address sender, Transfer memory t, uint64 deadline) internal returns (Transfer memory) {
        TokenRoute route = routes[t.source];
        uint256 value = route.quote(t.to);
        vm.deal(sender, sender.balance + value);
        address token = route.token();
        vm.startPrank(sender);
        if (token == NATIVE) value += t.amount;
        else if (route.mode() != RouteCustody.Mode.Erc7802) IERC20(token).approve(address(route), t.amount);
        // solhint-disable-next-line check-send-result
        t.index = route.send{value: value}(t.to, t.recipient, t.amount, deadline, t.refundTo);
        vm.stopPrank();
        return t;
    }

    /// @dev Calls a route from an EOA without a role.
    /// @return failure the selector of the error; zero if the call succeeded
    function tryCall(uint64 chain, uint256 value, bytes memory data) internal returns (bytes4 failure) {
        vm.deal(SUBMITTER, value);
        vm.prank(SUBMITTER, SUBMITTER);
        (bool ok, bytes memory reason) = address(routes[chain]).call{value: value, gas: 2_100_000}(data);
        if (!ok) return reason.length == 0 ? bytes4(0xffffffff) : bytes4(reason);
    }

    /// @dev An EOA without a role sends to Bob. Only on A is it given the tokens.
    function trySendAmount(uint64 source, uint64 to, uint256 amount) internal returns (bytes4 failure) {
        a.token.mint(SUBMITTER, amount);
        vm.prank(SUBMITTER);
        a.token.approve(address(routes[A]), amount);
        // solhint-disable-next-line check-send-result
        return tryCall(source, 1 ether + amount, abi.encodeCall(TokenRoute.send, (to, BOB, amount, 0, ALICE)));
    }

    function tryReject(Transfer memory t) internal returns (bytes4 failure) {
        bytes memory data = abi.encodeCall(TokenRoute.reject, (t.source, t.index, t.amount, t.refundTo, t.recipient));
        return tryCall(t.to, routes[t.to].quoteRejection(t.source), data);
    }

    function tryRelease(uint64 chain, uint256 id) internal returns (bytes4 failure) {
        return tryCall(chain, 0, abi.encodeCall(RoutePayouts.release, (id)));
    }

    function tryReleaseOrCancel(uint64 chain, uint256 id) internal returns (bytes4 failure) {
        return tryCall(chain, 0, abi.encodeCall(RoutePayouts.releaseOrCancel, (id)));
    }

    function cancelAsRecipient(uint64 chain, uint256 id) internal {
        (,, address recipient,,) = routes[chain].delayed(id);
        vm.prank(recipient);
        routes[chain].releaseOrCancel{gas: 2_100_000}(id);
    }

    function tryCancel(uint64 chain, uint256 id) internal returns (bytes4 failure) {
        return tryCall(chain, 0, abi.encodeCall(RoutePayouts.cancel, (id)));
    }

    /// @dev Rejects a transfer, and relays the rejection.
    /// @return failure the reason for which the rejection has failed on the source; zero for none
    function refund(Transfer memory t) internal returns (bytes4 failure) {
        assertEq(tryReject(t), bytes4(0), "the transfer is rejected");
        return relay(t.to, t.source);
    }

    function confirmAs(address verifier, uint64 chain, uint256 id, bytes32 entryHash) internal {
        (uint256[] memory ids, bytes32[] memory entryHashes) = (new uint256[](1), new bytes32[](1));
        (ids[0], entryHashes[0]) = (id, entryHash);
        vm.prank(verifier);
        routes[chain].confirm(ids, entryHashes);
    }

    /// @dev Returns the entry that a route would send for a transfer.
    function transferEntry(Transfer memory t) internal view returns (Entry memory) {
        bytes memory payload = abi.encodePacked(t.source, routes[t.source].token(), t.amount, t.refundTo, t.recipient);
        return Entry(0, address(routes[t.source]), address(routes[t.to]), 200_000, 0, 0, 0, payload);
    }

    function rejectionEntry(Transfer memory t) internal view returns (Entry memory) {
        bytes memory payload = abi.encodePacked(t.index, t.amount, t.refundTo, t.recipient);
        return Entry(0, address(routes[t.to]), address(routes[t.source]), 400_000, 0, 0, 0, payload);
    }

    function theft(uint64 source, uint64 to, uint256 amount) internal view returns (Entry memory) {
        return transferEntry(Transfer(source, to, 0, amount, THIEF, THIEF));
    }

    function hashOf(Transfer memory t) internal returns (bytes32) {
        return hashOf(t.source, t.to, sentEntry(t.source, t.to, t.index));
    }

    function idOf(Transfer memory t) internal pure returns (bytes32) {
        return keccak256(abi.encodePacked(t.source, t.to, t.index, t.amount, t.refundTo, t.recipient));
    }

    function assertState(uint64 chain, Transfer memory t, RoutePayouts.State expected) internal view {
        (RoutePayouts.State state,) = routes[chain].records(idOf(t));
        assertEq(uint256(state), uint256(expected), "the transfer's record");
    }

    function readyAtOf(uint64 chain, uint256 id) internal view returns (uint256 readyAt) {
        (, readyAt,,,) = routes[chain].delayed(id);
    }

    function waitingAmount(uint64 chain, uint256 id) internal view returns (uint256 amount) {
        (,,,, amount) = routes[chain].delayed(id);
    }

    function balanceOn(uint64 chain, address account) internal view returns (uint256) {
        address token = routes[chain].token();
        return token == NATIVE ? account.balance : IERC20(token).balanceOf(account);
    }

    function supplyOn(uint64 chain) internal view returns (uint256) {
        return IERC20(routes[chain].token()).totalSupply();
    }

    function assertOk(bytes4 failure) internal pure {
        assertEq(failure, bytes4(0), "no failure");
    }
}
