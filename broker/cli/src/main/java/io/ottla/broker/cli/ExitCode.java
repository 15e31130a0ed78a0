package io.ottla.broker.cli;

/** The exit codes of the program. If the heap is exhausted, Java ends the process with 3: see {@code bin/ottla}. */
final class ExitCode {

    /** The command has succeeded. For a broker, this means that it was told to stop and has done so. */
    static final int OK = 0;

    /** The broker could not start, had to end by itself, or did not stop cleanly. */
    static final int FAILED = 1;

    /** An option or a setting is wrong. */
    static final int WRONG_USE = 2;

    private ExitCode() {}
}
