// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IStakeTables} from "./Interfaces.sol";
import {Prices} from "./Prices.sol";

/// @title What the validators of other chains have earned here, and its payment
abstract contract Fees is Prices {
    /// @dev One part in so many of a fee is shared by stake. The rest covers the gas of the most expensive delivery.
    uint256 private constant SHARED_PARTS = 16;

    /// @notice Fees that the validators of a chain have earned here in an epoch of theirs and share by stake, in wei.
    mapping(uint64 destination => mapping(uint64 epoch => uint256)) public feesEarned;
    /// @notice What a validator of a chain has been paid of them.
    mapping(uint64 destination => mapping(uint64 epoch => mapping(address bridgeKey => uint256))) public feesPaid;
    /// @notice What a validator has earned beside its share, by delivering, and has not been paid yet.
    mapping(uint64 destination => mapping(uint64 epoch => mapping(address bridgeKey => uint256))) public deliveryFees;
    /// @notice What it has been paid for delivering.
    mapping(uint64 destination => mapping(uint64 epoch => mapping(address bridgeKey => uint256))) public deliveryFeesPaid;
    /// @notice What outsiders' deliveries have left for the next validator that delivers.
    mapping(uint64 destination => uint256) public deliveryFeesWaiting;
    /// @dev `feesPaid` of all together: a replacement may give an epoch other validators, who share only what is left.
    mapping(uint64 destination => mapping(uint64 epoch => uint256)) private sharesPaid;

    event FeesPaid(uint64 indexed destination, address indexed bridgeKey, uint256 amount);

    error NothingDue(address bridgeKey);
    error PaymentFailed(address bridgeKey);

    /// @notice Fees of messages to a chain that are not known to be executed, in wei: what its receipts can credit at most.
    function feesHeld(uint64 destination) external view returns (uint256) {
        return streams[destination].held;
    }

    /// @notice Takes up fees that a receipt says were earned, at most what was paid for messages to that chain: a chain
    /// whose validators lie can't reach the fees of others.
    /// @param epoch of that chain, whose validators share them
    function creditFees(uint64 destination, uint64 epoch, uint256 amount) external {
        feesEarned[destination][epoch] += _takeHeld(destination, amount);
    }

    /// @notice As `creditFees`, where the receipt names a submitter: a sixteenth is shared by stake, and the rest pays for
    /// delivering.
    /// @param bridgeKey of the validator that delivered; zero for an outsider, whose part waits for the next validator
    function creditDelivery(uint64 destination, uint64 epoch, uint256 amount, address bridgeKey) external {
        amount = _takeHeld(destination, amount);
        feesEarned[destination][epoch] += amount / SHARED_PARTS;
        uint256 earned = deliveryFeesWaiting[destination] + amount - amount / SHARED_PARTS;
        deliveryFeesWaiting[destination] = bridgeKey == address(0) ? earned : 0;
        if (bridgeKey != address(0)) deliveryFees[destination][epoch][bridgeKey] += earned;
    }

    function _takeHeld(uint64 destination, uint256 amount) private returns (uint256 taken) {
        _requireInbox();
        Stream storage s = streams[destination];
        taken = Math.min(amount, s.held);
        s.held -= uint96(taken);
    }

    /// @notice What `payFees` would pay, and to whom.
    function feesDue(uint64 destination, uint64 epoch, uint256 validator)
        external
        view
        returns (address bridgeKey, uint256 due)
    {
        (bridgeKey, due) = _shareDue(destination, epoch, validator);
        due += deliveryFees[destination][epoch][bridgeKey];
    }

    function _shareDue(uint64 destination, uint64 epoch, uint256 validator) private view returns (address, uint256) {
        (address bridgeKey, uint256 stake, uint256 total) =
            IStakeTables(inbox).validatorAt(destination, epoch, validator);
        uint256 earned = feesEarned[destination][epoch];
        uint256 due = Math.saturatingSub(earned * stake / total, feesPaid[destination][epoch][bridgeKey]);
        return (bridgeKey, Math.min(due, earned - sharesPaid[destination][epoch]));
    }

    /// @notice Pays a validator of another chain its share of the fees of an epoch, and those of its deliveries, to the account
    /// of its bridge key; permissionless.
    /// @param epoch of that chain; former ones too
    /// @param validator its place in the stake table that the Inbox has for that epoch, from 0 on
    function payFees(uint64 destination, uint64 epoch, uint256 validator) external {
        (address bridgeKey, uint256 share) = _shareDue(destination, epoch, validator);
        uint256 due = share + deliveryFees[destination][epoch][bridgeKey];
        if (due == 0) revert NothingDue(bridgeKey);
        feesPaid[destination][epoch][bridgeKey] += share;
        sharesPaid[destination][epoch] += share;
        deliveryFeesPaid[destination][epoch][bridgeKey] += due - share;
        delete deliveryFees[destination][epoch][bridgeKey];
        emit FeesPaid(destination, bridgeKey, due);
        (bool ok,) = bridgeKey.call{value: due}("");
        if (!ok) revert PaymentFailed(bridgeKey);
    }
}
