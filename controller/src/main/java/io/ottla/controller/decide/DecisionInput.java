package io.ottla.controller.decide;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.MetadataVersion;
import java.util.random.RandomGenerator;

/**
 * Everything that a controller command may read to reach its decision. Made by the controller's thread for each
 * command.
 *
 * @param nextOffset the offset in the metadata log that the decision's first record gets
 */
public record DecisionInput(
        ClusterImage image,
        long nowMs,
        long nextOffset,
        VoterFacts voters,
        RandomGenerator random,
        SessionView sessions,
        DecisionRules rules,
        Policy policy) {
    public DecisionInput with(Policy other) {
        return new DecisionInput(image, nowMs, nextOffset, voters, random, sessions, rules, other);
    }

    public MetadataVersion version() {
        return image.metadataVersion();
    }

    public short kraftVersion() {
        return voters.kraftVersion();
    }
}
