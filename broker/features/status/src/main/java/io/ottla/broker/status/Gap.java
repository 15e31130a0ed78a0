package io.ottla.broker.status;

/**
 * A part of the cluster that a survey has not seen.
 *
 * @param sentence names the part, and the reason
 */
public record Gap(Part part, String sentence) {
    public enum Part {
        /** The user may not describe the cluster. */
        CLUSTER,
        /** The user may not describe some topics. */
        TOPICS,
        /** The user may not read the settings of some topics. */
        SETTINGS,
        GROUPS,
        TRANSACTIONS,
        /** Some brokers do not tell their own faults. */
        FAULTS
    }
}
