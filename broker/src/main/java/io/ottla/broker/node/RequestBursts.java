package io.ottla.broker.node;

import io.ottla.broker.net.Exchange;
import io.ottla.broker.net.RequestHandler;
import io.ottla.broker.net.ResponseBody;
import io.ottla.broker.shard.Shards;
import io.ottla.wire.api.ErrorCode;
import java.util.Objects;
import java.util.Optional;

/**
 * Passes requests to the dispatcher. Called by all I/O loops.
 *
 * <p>Requests that arrive together form a burst. Their handlers send messages to shards, which own the partitions. At
 * the end of the burst, the I/O loop itself runs these shards, except those that another thread is running. This is
 * faster than waking the threads of the shards.
 */
final class RequestBursts implements RequestHandler {
    private final Shards shards;
    private volatile RequestHandler handler;

    RequestBursts(Shards shards) {
        this.shards = shards;
    }

    /** Sets the handler of all requests. Must be called before clients are let in. */
    void serve(RequestHandler requestHandler) {
        handler = Objects.requireNonNull(requestHandler);
    }

    @Override
    public void handle(Exchange exchange) {
        handler.handle(exchange);
    }

    @Override
    public Optional<ResponseBody> refusal(Exchange exchange, ErrorCode error) {
        return handler.refusal(exchange, error);
    }

    @Override
    public void beginBurst() {
        shards.burst().begin();
    }

    @Override
    public void endBurst() {
        shards.burst().end();
    }
}
