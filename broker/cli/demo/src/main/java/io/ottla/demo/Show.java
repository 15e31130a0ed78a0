package io.ottla.demo;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/** One of the demos, on one broker. */
interface Show {
    /** The topics and groups that already have the demo's names. The demo must not use them, as it deletes its own later. */
    Set<String> existing() throws ExecutionException, InterruptedException;

    /** Creates the topics, and runs the demo. Returns whether all checks hold. */
    boolean play() throws DemoException, IOException, ExecutionException, InterruptedException;

    /** Deletes the topics and groups. */
    void clear() throws DemoException, ExecutionException, InterruptedException;
}
