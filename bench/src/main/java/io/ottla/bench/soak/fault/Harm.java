package io.ottla.bench.soak.fault;

/** The worst that a fault does. It decides when the fault may strike, and which node. */
public enum Harm {
    /** The process lives on. */
    DISTURBS,
    /** The process ends, so the fault avoids the steady node. */
    RESTARTS,
    /** The process ends, and its disk loses records. All partitions must have three sound replicas before. */
    DESTROYS
}
