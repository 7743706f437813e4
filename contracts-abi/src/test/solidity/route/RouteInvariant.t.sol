// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {RouteHandler} from "./RouteHandler.sol";

/// Forgers deliver copies of genuine transfers, and false answers, but invent no transfer and no rejection. They gain nothing,
/// although the limits would let them.
contract RouteSupplyInvariant is RouteHandler {
    function setUp() public override {
        super.setUp();
        addAction(this.sendGenuine.selector, 4);
        addAction(this.deliver.selector, 5);
        addAction(this.reject.selector, 4);
        addAction(this.release.selector, 4);
        addAction(this.wait.selector, 3);
        addAction(this.cancel.selector, 2);
        addAction(this.disturb.selector, 2);
        addAction(this.forgeCopy.selector, 4);
        addAction(this.forgeAnswer.selector, 1);
        addAction(this.retryForgeries.selector, 3);
        addAction(this.recover.selector, 2);
    }

    function required() internal pure override returns (string memory) {
        return "send,payout,failed message,reject,refund,release,cancel,forge a copy,forge an answer,kept forgery retried,rewind,"
            "token re-entered,recipient re-entered,re-entered send";
    }

    function capacityOf(uint256) internal pure override returns (uint256) {
        return 10 ether;
    }

    function hasVerifier() internal pure override returns (bool) {
        return false;
    }

    function invariant_eachTransferIsPaidOrRefundedOnce() public view {
        (uint256[6] memory gains,) = checkBooks();
        for (uint256 stream = 0; stream < 6; stream++) assertEq(gains[stream], 0, "no transfer is both paid and refunded");
    }

    function afterRun() internal override {
        settleAll();
        invariant_eachTransferIsPaidOrRefundedOnce();
    }
}

/// Forgers invent transfers and rejections on any stream, and no guardian need notice them.
abstract contract RouteForgeries is RouteHandler {
    string internal constant FORGERIES = "send,payout,reject,refund,release,cancel,forge a copy,forge an answer,forge a transfer,"
        "forge a rejection,kept forgery retried,rewind,second forgery,token re-entered,recipient re-entered";

    function setUp() public virtual override {
        super.setUp();
        addAction(this.sendGenuine.selector, 5);
        addAction(this.deliver.selector, 4);
        addAction(this.reject.selector, 2);
        addAction(this.release.selector, 4);
        addAction(this.wait.selector, 3);
        addAction(this.cancel.selector, 1);
        addAction(this.disturb.selector, 1);
        addAction(this.forgeCopy.selector, 2);
        addAction(this.forgeAnswer.selector, 1);
        addAction(this.forgeTransfers.selector, 4);
        addAction(this.forgeRejections.selector, 2);
        addAction(this.retryForgeries.selector, 2);
        addAction(this.recover.selector, 2);
        addAction(this.forgeAgain.selector, 2);
    }
}

/// A stream's forgers gain at most 2 × (capacity + rate × t), where t runs from their first entry to the rewind.
contract RouteLimitInvariant is RouteForgeries {
    function required() internal pure override returns (string memory) {
        return string.concat(FORGERIES, ",forged payout released,forgers gained a whole capacity");
    }

    /// @dev One stream has a capacity of zero.
    function capacityOf(uint256 stream) internal pure override returns (uint256) {
        return stream == 5 ? 0 : 10 ether;
    }

    function hasVerifier() internal pure override returns (bool) {
        return false;
    }

    function invariant_theLimitBoundsARoutesLoss() public view {
        (uint256[6] memory gains,) = checkBooks();
        for (uint256 stream = 0; stream < 6; stream++) assertLe(gains[stream], boundOf(stream), "the limit bounds the loss");
    }

    function afterRun() internal override {
        settleAll();
        invariant_theLimitBoundsARoutesLoss();
        (uint256[6] memory gains,) = checkBooks();
        for (uint256 stream = 0; stream < 6; stream++) recordIf(gains[stream] >= 10 ether, "forgers gained a whole capacity");
    }
}

/// With a verifier and a capacity of zero on every chain, forgers gain nothing.
contract RouteVerifierInvariant is RouteForgeries {
    function setUp() public override {
        super.setUp();
        addAction(this.replaceVerifier.selector, 1);
    }

    function required() internal pure override returns (string memory) {
        return string.concat(FORGERIES, ",forged payout unconfirmed,replace the verifier");
    }

    function capacityOf(uint256) internal pure override returns (uint256) {
        return 0;
    }

    function hasVerifier() internal pure override returns (bool) {
        return true;
    }

    function invariant_aVerifierLeavesForgersNothing() public view {
        (uint256[6] memory gains,) = checkBooks();
        for (uint256 stream = 0; stream < 6; stream++) assertEq(gains[stream], 0, "forgers gain nothing");
    }

    function afterRun() internal override {
        settleAll();
        invariant_aVerifierLeavesForgersNothing();
    }
}

/// With a verifier on every chain, a stream's forgers gain at most capacity + rate × t.
contract RouteVerifierLimitInvariant is RouteForgeries {
    function required() internal pure override returns (string memory) {
        return string.concat(FORGERIES, ",forged payout unconfirmed,forgers gained half of their bound");
    }

    function capacityOf(uint256) internal pure override returns (uint256) {
        return 10 ether;
    }

    function hasVerifier() internal pure override returns (bool) {
        return true;
    }

    function invariant_aVerifierLeavesForgersOnlyTheFreeCapacity() public view {
        (uint256[6] memory gains,) = checkBooks();
        for (uint256 stream = 0; stream < 6; stream++) {
            assertLe(gains[stream], boundOf(stream), "the free capacity bounds the loss");
        }
    }

    function afterAction() internal override {
        super.afterAction();
        for (uint256 stream = 0; stream < 6; stream++) {
            recordIf(2 * stolenOn(stream) > boundOf(stream), "forgers gained half of their bound");
        }
    }

    function afterRun() internal override {
        settleAll();
        invariant_aVerifierLeavesForgersOnlyTheFreeCapacity();
    }
}
