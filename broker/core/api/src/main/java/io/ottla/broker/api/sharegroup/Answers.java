package io.ottla.broker.api.sharegroup;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Joins the answers of several shards or brokers. */
final class Answers {
    private Answers() {}

    /** Completes with all answers in their order, on the thread that brings the last one. */
    static <T> CompletableFuture<List<T>> all(Collection<CompletableFuture<T>> answers) {
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> answers.stream().map(CompletableFuture::join).toList());
    }
}
