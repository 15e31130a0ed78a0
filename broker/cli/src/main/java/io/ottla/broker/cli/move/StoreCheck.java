package io.ottla.broker.cli.move;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.node.machine.ObjectStores;
import io.ottla.broker.tier.TierKeys;
import io.ottla.broker.tier.TierSettings;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.storage.remote.RemoteListing;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.RemoteSegment;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * Looks into the store that a broker's file names, as the broker would. It only reads.
 *
 * @param tiered the tiered partitions with a replica on this broker
 */
public record StoreCheck(NodeConfig settings, String clusterId, List<RemotePart> tiered) {

    /** The offsets that a partition's leader has in the store only: {@code logStartOffset <= localStartOffset}. */
    public record RemotePart(RemotePartition partition, long logStartOffset, long localStartOffset) {}

    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        if (TierKeys.settingsOf(settings).isPresent()) {
            TierSettings tier = TierKeys.settingsOf(settings).get();
            try (ObjectStore store = ObjectStores.open(tier.store(), new SecureRandom())) {
                check(new Bucket(store, new RemoteKeys(tier.keyPrefix())), findings);
            } catch (IOException e) {
                findings.add(Finding.obstacle(
                        Finding.FILE,
                        "Ottla cannot use " + tier.store() + ": " + e.getMessage(),
                        "Correct the keys rsm.config.*, and run the check with the broker's credentials."));
            }
        } else if (!tiered.isEmpty()) {
            findings.add(Finding.obstacle(
                    Finding.FILE,
                    "the broker has replicas of tiered topics, but tiered storage is off",
                    "Set remote.log.storage.system.enable=true and the keys rsm.config.* of the store."));
        }
        return findings;
    }

    private void check(Bucket bucket, List<Finding> findings) throws IOException {
        bucket.owner()
                .filter(owner -> !owner.equals(clusterId.strip()))
                .ifPresent(owner -> findings.add(Finding.obstacle(
                        Finding.FILE,
                        "its store belongs to the cluster " + owner + ", so Ottla would upload nothing",
                        "Give each cluster its own rsm.config.key.prefix.")));
        boolean hasReason = false;
        for (RemotePart part : tiered) {
            RemoteListing listing = bucket.list(part.partition(), RemoteCatalog.EMPTY);
            if (coveredUntil(part.logStartOffset(), listing.catalog()) >= part.localStartOffset()) {
                continue;
            }
            findings.add(Finding.obstacle(
                    "partition " + part.partition().topic() + "-"
                            + part.partition().partition(),
                    "the store lacks readable segments for its remote records, under the prefix ["
                            + bucket.keys().prefix() + "]",
                    "Check the store's name and rsm.config.key.prefix. Segments that the plug-in has compressed or"
                            + " encrypted have to expire first."));
            if (!hasReason && !listing.faults().isEmpty()) {
                hasReason = true;
                findings.add(Finding.note("the store", listing.faults().getFirst()));
            }
        }
    }

    /** The catalog is in the order of the base offsets. */
    private static long coveredUntil(long offset, RemoteCatalog catalog) {
        long covered = offset;
        for (RemoteSegment segment : catalog.segments()) {
            if (segment.baseOffset() <= covered) {
                covered = Math.max(covered, segment.nextOffset());
            }
        }
        return covered;
    }
}
