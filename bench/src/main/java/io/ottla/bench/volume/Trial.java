package io.ottla.bench.volume;

import java.io.IOException;
import java.util.concurrent.ExecutionException;

/** The steps of a {@link Case}, or of a {@link SparseRun}. They may leave nodes stopped. */
interface Trial {
    void run() throws IOException, InterruptedException, ExecutionException;
}
