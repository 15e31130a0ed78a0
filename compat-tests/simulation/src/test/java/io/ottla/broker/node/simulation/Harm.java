package io.ottla.broker.node.simulation;

/** The ways in which a fault takes records from a disk. */
enum Harm {
    /** Takes only what was not flushed. */
    POWER_FAILURE,

    /** Changes or deletes files. */
    DAMAGE
}
