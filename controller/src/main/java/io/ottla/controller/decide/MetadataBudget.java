package io.ottla.controller.decide;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.Footprint;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.Sender;
import io.ottla.storage.budget.Stake;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Counts the metadata and the replicas of a node against its {@link StateBudget}, and refuses what clients would add
 * beyond it. Owned by the controller's thread.
 *
 * <p>The controller does not know the budgets of other nodes, and takes them to equal its own. So it also refuses
 * replicas for a broker if it could not hold all replicas of that broker itself.
 */
public final class MetadataBudget {
    private static final Footprint.Part[] PARTS = Footprint.Part.values();

    private final int nodeId;
    private final Account account;
    /** Follows the decided metadata, which is ahead of the counted. */
    private final Stake stake = new Stake(0);

    private boolean hasCounted;

    public MetadataBudget(int nodeId, StateBudget budget) {
        this.nodeId = nodeId;
        this.account = budget.open(StateKind.METADATA);
    }

    /** Tells a refusal for lack of room from other violations of a policy. The error may have come from another node. */
    public static boolean isRefusal(ApiError error) {
        return error.code() == ErrorCode.POLICY_VIOLATION
                && error.message() != null
                && error.message().contains(StateBudget.KEY);
    }

    /** Counts a committed image. Every node does this, whether it decides or not. */
    public void count(ClusterImage image) {
        long bytes = image.footprint().on(nodeId);
        if (bytes < account.bytes()) {
            // Another controller may have decided this.
            stake.resize(bytes);
        }
        if (hasCounted) {
            account.set(bytes);
        } else {
            account.setStored(bytes);
        }
        hasCounted = true;
    }

    /**
     * Runs a command, and charges its client for what it adds.
     *
     * @param decided returns the image with all decisions so far
     */
    public void charging(Optional<Sender.Source> client, Supplier<ClusterImage> decided, Runnable command) {
        if (client.isEmpty()) {
            command.run();
            return;
        }
        long beforeBytes = decided.get().footprint().on(nodeId);
        stake.resize(beforeBytes);
        account.chargeTo(client.get());
        try {
            command.run();
            long growth = decided.get().footprint().on(nodeId) - beforeBytes;
            if (growth > 0) {
                stake.add(account, growth);
            } else if (growth < 0) {
                stake.remove(account, -growth);
            }
        } finally {
            account.endCharging();
        }
    }

    /**
     * Returns empty if there is room for the records. Records that free at least as much as they take always have room.
     *
     * @param image has all earlier decisions, also those that are not counted yet
     */
    Optional<ApiError> refusalOf(List<VersionedRecord> records, ClusterImage image) {
        ImageBuilder trial = new ImageBuilder(image);
        for (VersionedRecord record : records) {
            trial.apply(record.message());
        }
        Footprint before = image.footprint();
        Footprint after = trial.image().footprint();
        int fullest = fullestWithNewReplicas(before, after);
        if (after.on(fullest) <= before.on(fullest) || admits(before, after, fullest)) {
            return Optional.empty();
        }
        String ofOther = fullest == nodeId
                ? ""
                : "Broker " + fullest + " would need " + (after.on(fullest) >> 10)
                        + " KiB for its replicas and the metadata, and controller " + nodeId
                        + " takes its own budget as the limit. ";
        return Optional.of(new ApiError(ErrorCode.POLICY_VIOLATION, ofOther + account.refusal()));
    }

    /** The broker that keeps most of those that get replicas. This node, if it grows and keeps more, or if there is none. */
    private int fullestWithNewReplicas(Footprint before, Footprint after) {
        int fullest = nodeId;
        long mostBytes = after.on(nodeId) > before.on(nodeId) ? after.ofReplicasOn(nodeId) : 0;
        for (int broker : after.ofReplicas().keySet()) {
            if (after.ofReplicasOn(broker) > Math.max(mostBytes, before.ofReplicasOn(broker))) {
                fullest = broker;
                mostBytes = after.ofReplicasOn(broker);
            }
        }
        return fullest;
    }

    /**
     * Topics and replicas count as new things, and each other part as one thing that grows. So an operator can still
     * set a quota, an ACL or a broker's configuration when topics have spent the budget.
     */
    private boolean admits(Footprint before, Footprint after, int node) {
        if (after.of(Footprint.Part.TOPICS) > before.of(Footprint.Part.TOPICS)
                || after.ofReplicasOn(node) > before.ofReplicasOn(node)) {
            return account.admitsNew(after.on(node) - account.bytes());
        }
        long sizeBytes = 0;
        for (Footprint.Part part : PARTS) {
            sizeBytes += after.of(part) > before.of(part) ? before.of(part) : 0;
        }
        return account.admitsGrowth(sizeBytes, after.on(node) - account.bytes());
    }
}
