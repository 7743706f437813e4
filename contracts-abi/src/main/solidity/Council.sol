// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {EcdsaCertificates} from "./EcdsaCertificates.sol";
import {Guarded} from "./Guarded.sol";
import {Replacements} from "./Replacements.sol";
import {StakeRegistry} from "./StakeRegistry.sol";
import {StakeTable} from "./Types.sol";

/// @title The validators of a chain are its administrator
/// @notice After the set-up it takes the place of the one who deployed the contracts (`Guarded.setAdmin`). What no single key
/// may decide is proposed here as a call, approved by the accounts of the bridge keys, and made once, when those who validate
/// at that time and agree have enough stake for a certificate. It waits before that, so that others see it coming.
contract Council is EcdsaCertificates {
    /// @param target the contract that is called
    /// @param readyAt when it may be made, in seconds; 0 as long as too few agree
    /// @param closesAt until when it may be agreed to and made, in seconds
    /// @param data what it is called with
    struct Proposal {
        address target;
        uint40 readyAt;
        uint40 closesAt;
        bool isMade;
        bytes data;
    }

    /// @notice How long a proposal is open, beside the time that it waits. Nobody keeps old agreements in store.
    uint256 public constant OPEN_SECONDS = 14 days;

    /// @notice Who knows the validators.
    StakeRegistry public immutable registry;
    /// @notice How long a call waits once enough agree: as long as new stake does, for others to answer it.
    uint256 public immutable delaySeconds;

    /// @notice How many there are; the last one's number.
    uint256 public count;
    mapping(uint256 id => Proposal) private proposals;
    /// @notice Who agrees.
    mapping(uint256 id => mapping(address bridgeKey => bool)) public agrees;

    event Proposed(uint256 indexed id, address indexed bridgeKey, address target, bytes data);
    event Agreed(uint256 indexed id, address indexed bridgeKey, bool agrees, uint256 readyAt);
    event Made(uint256 indexed id);

    error OnlyValidators(address caller);
    error UnknownProposal(uint256 id);
    error AlreadyMade(uint256 id);
    error TooFewAgree(uint256 stake, uint256 needed);
    error NotReady(uint256 readyAt);
    /// @notice It was proposed too long ago: who still wants it proposes it anew.
    error TooLate(uint256 closedAt);
    /// @notice The council cannot give its role away: an owner of 2/3 for one day would keep it without any stake.
    error RoleStays();
    /// @notice A message must not execute a proposal: whoever certifies it would choose what happens next.
    error InsideDelivery();

    constructor(StakeRegistry registry_) {
        registry = registry_;
        delaySeconds = registry_.epochSecondsMin();
    }

    /// @notice Proposes a call, and agrees to it. Only who validates now may: it is for them to read.
    function propose(address target, bytes calldata data) external returns (uint256 id) {
        if (!registry.isActive(msg.sender) || registry.isSlashed(msg.sender)) revert OnlyValidators(msg.sender);
        if (bytes4(data) == Guarded.setAdmin.selector) revert RoleStays();
        id = ++count;
        uint256 closesAt = block.timestamp + delaySeconds + OPEN_SECONDS;
        proposals[id] = Proposal(target, 0, uint40(closesAt), false, data);
        emit Proposed(id, msg.sender, target, data);
        approve(id, true);
    }

    /// @notice Agrees to a proposal, or not any more. Who does not validate, or not any longer, has no weight.
    function approve(uint256 id, bool agrees_) public {
        Proposal storage p = _open(id);
        agrees[id][msg.sender] = agrees_;
        (uint256 stake, uint256 needed) = support(id);
        if (stake < needed) {
            p.readyAt = 0;
        } else if (p.readyAt == 0 && agrees_ && registry.isActive(msg.sender)) {
            p.readyAt = uint40(block.timestamp + delaySeconds);
        }
        emit Agreed(id, msg.sender, agrees_, p.readyAt);
    }

    /// @notice Makes the call, if its time has come and enough agree still. Anybody may call, outside a delivery.
    function make(uint256 id) external {
        if (_isInsideDelivery()) revert InsideDelivery();
        Proposal storage p = _open(id);
        (uint256 stake, uint256 needed) = support(id);
        if (p.readyAt == 0 || stake < needed) revert TooFewAgree(stake, needed);
        if (block.timestamp < p.readyAt) revert NotReady(p.readyAt);
        p.isMade = true;
        emit Made(id);
        (bool ok, bytes memory answer) = p.target.call(p.data);
        if (ok) return;
        assembly ("memory-safe") {
            revert(add(answer, 32), mload(answer))
        }
    }

    /// @notice What was proposed.
    function proposal(uint256 id) external view returns (Proposal memory) {
        if (id == 0 || id > count) revert UnknownProposal(id);
        return proposals[id];
    }

    /// @notice Stake of those who agree and validate now, and how much is needed. Once their stake table has ended
    /// no vote counts until the next epoch: keys that may have unbonded are trusted nowhere ([EPOCH-5]). Nor does
    /// slashed stake, on either side of the comparison.
    function support(uint256 id) public view returns (uint256 stake, uint256 needed) {
        (address stored,) = registry.epochs(registry.epoch());
        StakeTable memory table = _readTable(stored);
        bool counts = block.timestamp <= _endOf(stored);
        bool isAnySlashed = registry.slashed() != 0;
        for (uint256 i = 0; i < table.rows.length; i++) {
            uint256 row = table.rows[i];
            if (isAnySlashed && registry.isSlashed(address(uint160(row)))) continue;
            needed += row >> 160;
            if (counts && agrees[id][address(uint160(row))]) stake += row >> 160;
        }
        needed = needed == 0 ? 1 : needed - (needed - 1) / 3;
    }

    /// An Inbox before version 2.1 does not say.
    function _isInsideDelivery() private view returns (bool) {
        (bool ok, bytes memory answer) = registry.outbox().inbox().staticcall(abi.encodeCall(Replacements.isDelivering, ()));
        return ok && bytes32(answer) == bytes32(uint256(1));
    }

    function _open(uint256 id) private view returns (Proposal storage p) {
        if (id == 0 || id > count) revert UnknownProposal(id);
        p = proposals[id];
        if (p.isMade) revert AlreadyMade(id);
        if (block.timestamp > p.closesAt) revert TooLate(p.closesAt);
    }
}
