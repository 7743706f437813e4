// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IStakeTables} from "./Interfaces.sol";
import {Prices} from "./Prices.sol";

/// @title Credits and pays the fees that the validators of other chains earn on this chain
abstract contract Fees is Prices {
    /// @dev Validators share 1/`SHARED_PARTS` of a fee by stake. The rest covers the gas of the most expensive delivery.
    uint256 private constant SHARED_PARTS = 16;

    /// @notice The fees, in wei, that a destination's validators have earned in one of that chain's epochs and share by stake.
    mapping(uint64 destination => mapping(uint64 epoch => uint256)) public feesEarned;
    /// @notice The part of `feesEarned` that has been paid to a validator.
    mapping(uint64 destination => mapping(uint64 epoch => mapping(address bridgeKey => uint256))) public feesPaid;
    /// @notice The unpaid fees that a validator has earned by submitting deliveries, in addition to its share by stake.
    mapping(uint64 destination => mapping(uint64 epoch => mapping(address bridgeKey => uint256))) public deliveryFees;
    /// @notice The delivery fees that have been paid to a validator.
    mapping(uint64 destination => mapping(uint64 epoch => mapping(address bridgeKey => uint256))) public deliveryFeesPaid;
    /// @notice The fees for deliveries that non-validators submitted. They go to the next validator that delivers.
    mapping(uint64 destination => uint256) public deliveryFeesWaiting;
    /// @dev The sum of `feesPaid` over all validators. A replacement may give an epoch a different validator set, whose
    /// members can share only the unpaid remainder.
    mapping(uint64 destination => mapping(uint64 epoch => uint256)) private sharesPaid;

    event FeesPaid(uint64 indexed destination, address indexed bridgeKey, uint256 amount);

    error NothingDue(address bridgeKey);
    error PaymentFailed(address bridgeKey);

    /// @notice Returns the fees, in wei, of the messages to a chain that are not yet known to be executed. That chain's
    /// receipts can credit at most this amount.
    function feesHeld(uint64 destination) external view returns (uint256) {
        return streams[destination].held;
    }

    /// @notice Credits the fees that a receipt reports as earned. Only the Inbox may call. The amount is capped at the fees
    /// held for messages to that chain, so that its validators cannot take other chains' fees even if they are Byzantine.
    /// @param epoch the destination's epoch whose validators share the fees
    function creditFees(uint64 destination, uint64 epoch, uint256 amount) external {
        feesEarned[destination][epoch] += _takeHeld(destination, amount);
    }

    /// @notice Credits fees like `creditFees`, for a receipt that names the submitter of the delivery. Validators share 1/16
    /// by stake, and the submitter earns the rest.
    /// @param bridgeKey the key of the validator that delivered; zero if the submitter was not a validator, in which case
    /// its part goes to the next validator that delivers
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

    /// @notice Returns the account that `payFees` would pay, and the amount.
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

    /// @notice Pays a validator of another chain its share of an epoch's fees and its delivery fees. The payment goes to the
    /// account of its bridge key. Any account may call.
    /// @param epoch a current or past epoch of the destination
    /// @param validator the validator's zero-based index in the set that the Inbox stores for that epoch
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
