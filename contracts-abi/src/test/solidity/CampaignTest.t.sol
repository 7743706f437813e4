// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Test} from "forge-std/Test.sol";
import {Campaign} from "./Campaign.sol";

contract SmallCampaign is Campaign {
    /// @dev Gives each test's campaign its own code hash, and so its own counts.
    uint256 public immutable ID;

    constructor(uint256 id) {
        ID = id;
    }

    function required() internal pure override returns (string memory) {
        return "common,rare";
    }

    function runCount() external view returns (uint256) {
        return setting("runs");
    }

    function run(bool hasRare, uint256 missingActions) external {
        for (uint256 i = setting("depth"); i > missingActions; i--) act();
        recordIf(hasRare, "rare");
        afterInvariant();
    }

    function act() private action {
        record("common");
    }
}

contract CampaignTest is Test {
    /// @dev As Forge does, it resets the EVM after each run.
    function runOnce(SmallCampaign campaign, bool hasRare, uint256 missingActions) private {
        uint256 before = vm.snapshotState();
        campaign.run(hasRare, missingActions);
        vm.revertToStateAndDelete(before);
    }

    function test_anOutcomeOfOneRunCountsForTheCampaign() public {
        SmallCampaign campaign = new SmallCampaign(1);
        for (uint256 i = 0; i < campaign.runCount(); i++) runOnce(campaign, i == 0, 0);
    }

    function test_theLastRunFailsIfAnOutcomeOccurredOnlyWhileShrinking() public {
        SmallCampaign campaign = new SmallCampaign(2);
        runOnce(campaign, true, 1);
        for (uint256 i = 1; i < campaign.runCount(); i++) runOnce(campaign, false, 0);
        vm.expectRevert("never occurred: [rare]");
        campaign.run(false, 0);
    }
}
