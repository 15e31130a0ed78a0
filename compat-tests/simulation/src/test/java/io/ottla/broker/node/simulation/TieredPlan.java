package io.ottla.broker.node.simulation;

import io.ottla.controller.image.ClusterImage;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;

/**
 * The settings of one run with tiered storage. Negative limits are off.
 *
 * @param isDestructive true if faults may cost committed records that are not uploaded
 */
record TieredPlan(
        boolean isDestructive,
        int replicas,
        long retentionBytes,
        long retentionMs,
        long localBytes,
        int cacheBytes,
        boolean skipsUploads) {
    static final String TOPIC = "tiered";
    static final String ENABLE = "remote.storage.enable";
    static final String PREFIX = "right/";
    static final String WRONG_PREFIX = "wrong/";
    static final int SEGMENT_BYTES = 1_500;

    static TieredPlan random(RandomGenerator random) {
        return new TieredPlan(
                random.nextInt(3) == 0,
                random.nextInt(8) == 0 ? 1 : random.nextInt(2, 4),
                random.nextInt(4) == 0 ? 7_000 : -1,
                random.nextInt(6) == 0 ? 1_200 : -1,
                random.nextInt(3) == 0 ? 2_500 : 1,
                random.nextBoolean() ? 12_000 : 1_000_000,
                random.nextBoolean());
    }

    /** @param prefixes returns the key prefix for the next start of a node */
    ClusterPlan cluster(RandomGenerator random, IntFunction<String> prefixes) {
        Set<ClusterPlan.Trait> traits = ClusterPlan.random(Pace.HURRIED, random).traits();
        traits.retainAll(Set.of(
                ClusterPlan.Trait.FLUSHES,
                ClusterPlan.Trait.NO_WAIT_FOR_DISK,
                ClusterPlan.Trait.SEVERAL_FOLDERS,
                ClusterPlan.Trait.NO_ELR));
        return new ClusterPlan(Pace.HURRIED, ClusterPlan.VOTERS, 1 + random.nextInt(2), traits, id ->
                """
        rsm.config.storage.s3.bucket.name=simulated
        rsm.config.key.prefix=%s
        remote.log.manager.task.interval.ms=100
        remote.log.manager.task.retry.backoff.ms=20
        remote.log.manager.task.retry.backoff.max.ms=200
        remote.log.index.file.cache.total.size.bytes=%d
        remote.fetch.max.wait.ms=50
        follower.fetch.last.tiered.offset.enable=%b
        transaction.partition.verification.enable=false
        """.formatted(prefixes.apply(id), cacheBytes, skipsUploads));
    }

    Map<String, String> topicConfigs() {
        return new TreeMap<>(Map.of(
                ENABLE,
                "true",
                "remote.log.delete.on.disable",
                "true",
                "internal.segment.bytes",
                Integer.toString(SEGMENT_BYTES),
                "index.interval.bytes",
                "300",
                "retention.bytes",
                Long.toString(retentionBytes),
                "retention.ms",
                Long.toString(retentionMs),
                "local.retention.bytes",
                Long.toString(localBytes)));
    }

    static boolean isOn(ClusterImage image) {
        return !"false".equals(image.configs().ofTopic(TOPIC).get(ENABLE));
    }
}
