package io.ottla.broker.status.lag;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Waits for the answers of this broker's shards, which a slow disk can hold up. */
final class ShardAnswers {
    private ShardAnswers() {}

    static <T> T await(CompletableFuture<T> answer) throws IOException {
        try {
            return answer.orTimeout(GroupLags.ANSWER_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new IOException("a shard does not respond", e.getCause());
        }
    }
}
