package io.ottla.registry.rest;

/** How far a node can follow the topic. The worse that is, the more it answers from an image that may be behind. */
public enum Reach {
    /** As far as the node knows, it can catch up. */
    WHOLE,
    /** It has failed to catch up. Other nodes may have taken changes. */
    CUT_OFF,
    /** The topic has no leader, so no node takes changes. */
    NO_LEADER
}
