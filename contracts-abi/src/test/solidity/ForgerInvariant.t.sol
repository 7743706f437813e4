// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ForgerHandler} from "./ForgerHandler.sol";

/// A forgery that is paused after a time t under 7 days, and then cancelled, gains at most 2 × (capacity + rate × t) under
/// each of the honest chain's limits. The gain is all that the forgers hold on both chains after the recovery.
contract ForgerInvariant is ForgerHandler {
    function setUp() public override {
        super.setUp();
        addAction(this.sendGenuine.selector, 6);
        addAction(this.forge.selector, 20);
        addAction(this.deliver.selector, 4);
        addAction(this.release.selector, 6);
        addAction(this.wait.selector, 3);
        addAction(this.governB.selector, 2);
        addAction(this.pauseA.selector, 1);
        addAction(this.recover.selector, 2);
    }

    function required() internal pure override returns (string memory) {
        return "send,deliver,wait,govern B,pause,recover,forge a transfer,forge an answer,forge a cancellation,"
            "forged payout released,forged payout cancelled,forgers gained a whole capacity,refund,claim during an incident,"
            "token re-entered,recipient re-entered,re-entered send,re-entered release,re-entered without a role";
    }

    function smallIncidents() internal pure override returns (uint256) {
        return 1;
    }

    function invariant_forgersGainAtMostTwiceTheLimit() public view {
        for (uint256 i = 0; i < assets.length; i++) {
            assertLe(assets[i].gain, assets[i].gainMax, "the limit bounds the gain");
            assertLe(assets[i].loss, assets[i].gainMax, "the limit bounds the unbacked supply");
        }
        checkPayouts();
    }

    function afterRun() internal override {
        endIncident();
        invariant_forgersGainAtMostTwiceTheLimit();
    }
}

/// Whatever forgers repeat and recipients re-enter, no transfer's refund account gets more than the transfer's amount. The
/// actions are the same, but amounts are mostly small, so that a second refund fits the limit.
contract RefundInvariant is ForgerHandler {
    function setUp() public override {
        super.setUp();
        addAction(this.sendGenuine.selector, 8);
        addAction(this.forge.selector, 14);
        addAction(this.deliver.selector, 2);
        addAction(this.release.selector, 5);
        addAction(this.wait.selector, 5);
        addAction(this.governB.selector, 1);
        addAction(this.recover.selector, 1);
    }

    function required() internal pure override returns (string memory) {
        return "send,deliver,wait,govern B,recover,forge a transfer,forge an answer,forge a cancellation,"
            "forged payout released,forged payout cancelled,refund,claim during an incident,"
            "token re-entered,recipient re-entered,re-entered send,re-entered release,re-entered without a role";
    }

    function smallIncidents() internal pure override returns (uint256) {
        return 4;
    }

    function invariant_noTransferIsRefundedTwice() public view {
        assertEq(refundExcess, 0, "no transfer is refunded twice");
        checkPayouts();
    }

    function afterRun() internal override {
        endIncident();
        invariant_noTransferIsRefundedTwice();
    }
}
