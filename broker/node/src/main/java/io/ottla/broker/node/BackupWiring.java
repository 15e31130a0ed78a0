package io.ottla.broker.node;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.tier.restore.Backup;
import io.ottla.broker.tier.restore.CoordinatedOffsets;

/** Saves topics and offsets for a restore, if the broker has tiered storage. */
record BackupWiring(TierWiring tier, PartitionService service, GroupWiring groups, ShareStateWiring shareStates)
        implements BrokerPart {

    @Override
    public void follow(ControllerAccess cluster) {
        if (tier.tiering().isPresent()) {
            new Backup(tier.tiering().get(), service.partitions().shards().getFirst(), service.views()::current)
                    .start(
                            cluster.controller()::deletedTopics,
                            new CoordinatedOffsets(groups.coordinators(), shareStates::states));
        }
    }
}
