package io.ottla.storage.disk.sim;

/**
 * The death of the process that uses a {@link SimulatedDisk}. An {@link Error}, so that no handler of I/O errors
 * catches it.
 */
public final class SimulatedCrash extends Error {
    private static final long serialVersionUID = 1L;

    SimulatedCrash(long operation) {
        super("the simulated process died in disk operation " + operation);
    }
}
