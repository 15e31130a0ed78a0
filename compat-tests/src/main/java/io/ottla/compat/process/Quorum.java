package io.ottla.compat.process;

/** How the controllers of a {@link ProcessCluster} become voters. */
public enum Quorum {
    /** All controllers are voters, and {@code controller.quorum.voters} lists them. */
    STATIC,

    /** All controllers are voters. Formatting writes them to the metadata log ({@code --initial-controllers}). */
    DYNAMIC,

    /** Node 1 is the only voter ({@code --standalone}). The other controllers observe until a test adds them. */
    STANDALONE
}
