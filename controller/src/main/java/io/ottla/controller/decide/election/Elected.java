package io.ottla.controller.decide.election;

import io.ottla.controller.image.PartitionRegistration;

/** The result of an election. */
public record Elected(int leader, Proof proof) {
    public static final Elected NOBODY = new Elected(PartitionRegistration.NO_LEADER, Proof.METADATA);

    /** The evidence that the leader has all committed records. */
    public enum Proof {
        /** It is an in-sync or eligible replica. */
        METADATA,
        /** Its log contains a log that has all of them. */
        LOGS,
        /** There is none: the election is unclean. */
        NONE
    }
}
