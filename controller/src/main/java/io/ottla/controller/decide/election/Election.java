package io.ottla.controller.decide.election;

/** The kinds of elections. */
public enum Election {
    /** The partition waits for replicas that may have more committed records than the running ones. */
    CLEAN,
    /** Like {@link #CLEAN}, but the partition's first replica has priority over the present leader. */
    PREFERRED,
    /**
     * One of the running replicas leads, even if records are lost. Allowed by {@code unclean.leader.election.enable}, or
     * requested by an operator.
     */
    UNCLEAN
}
