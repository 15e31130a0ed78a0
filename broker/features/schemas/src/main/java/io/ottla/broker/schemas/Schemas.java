package io.ottla.broker.schemas;

import io.ottla.registry.image.Registry;
import io.ottla.registry.parse.Parser;
import java.util.concurrent.CompletableFuture;

/** The schema registry as one node knows it. Any thread may use it, and no method blocks. */
public interface Schemas {
    /** The latest image, which may be behind the topic. */
    Registry known();

    /**
     * Completes with an image that has all changes that were committed before the call. Calls share their requests. It
     * fails within some seconds if the topic has no leader, and completes on a thread that must not block.
     */
    CompletableFuture<Registry> catchUp();

    Parser parser();

    /** Removes all subjects and settings, for tests. The ids stay used. */
    CompletableFuture<Void> clear();
}
