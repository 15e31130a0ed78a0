package io.ottla.broker.observe.console;

import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.observe.console.request.Weight;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps answers open, and sends a page again when it has changed. Runs on the threads of the requests. */
final class LiveAnswers {
    private static final Logger LOG = LoggerFactory.getLogger(LiveAnswers.class);

    /**
     * Under this prefix, the console keeps the answer open. It sends the same JSON as under {@code /api/}, on one line.
     * Whenever the JSON changes, it is sent again on another line.
     */
    private static final String LIVE = "/live/";

    /**
     * A live answer ends after this time, and the page asks again. Browsers open only a few connections to a server. If
     * many pages are open, some have to wait until the answer to another page ends.
     */
    private static final long LIVE_MS = 15_000;

    /** The most live answers at a time. Further ones end after the first line. */
    private static final int LIVE_MAX = 500;

    private final Semaphore places = new Semaphore(LIVE_MAX);
    private final Semaphore weights;
    private final LongSupplier clockMs;

    /** @param weights limits the requests in progress */
    LiveAnswers(Semaphore weights, LongSupplier clockMs) {
        this.weights = weights;
        this.clockMs = clockMs;
    }

    static boolean isLive(HttpExchange exchange) {
        return exchange.method().equals("GET") && exchange.uri().getRawPath().startsWith(LIVE);
    }

    static byte[] line(byte[] json) {
        byte[] line = Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }

    /** The first line of a live answer. */
    static byte[] first(HttpExchange exchange, Callable<Api> api) throws Exception {
        if (Weight.of("GET", exchange.uri().getRawPath()) != Weight.PAGE) {
            throw new Refusal(
                    400, "hot keys, messages and schemas are not sent live: ask for them under " + ConsoleEndpoint.API);
        }
        return get(exchange, api);
    }

    /** Sends the further lines. Calls {@code api} for each, since the user's login may end. */
    void follow(HttpExchange exchange, Callable<Api> api, byte[] first) throws InterruptedException {
        if (places.tryAcquire()) {
            try {
                sendChanges(exchange, api, first);
            } finally {
                places.release();
            }
        }
    }

    /**
     * Sends the JSON again whenever it changes. Returns after an error. The page then asks again, and gets the error as
     * an answer.
     */
    private void sendChanges(HttpExchange exchange, Callable<Api> api, byte[] first) throws InterruptedException {
        long endMs = clockMs.getAsLong() + LIVE_MS;
        byte[] sent = first;
        try {
            while (clockMs.getAsLong() < endMs) {
                api.call().awaitNext();
                byte[] next = renewed(exchange, api);
                if (!Arrays.equals(next, sent)) {
                    exchange.sendPart(line(next));
                    sent = next;
                }
            }
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            LOG.debug("A live answer ends early", e);
        }
    }

    /** Returns the present answer for an open page. The call counts as a request in progress. */
    private byte[] renewed(HttpExchange exchange, Callable<Api> api) throws Exception {
        try (Turn turn = new Turn(weights, Weight.PAGE)) {
            turn.take();
            return get(exchange, api);
        }
    }

    private static byte[] get(HttpExchange exchange, Callable<Api> api) throws Exception {
        String path = exchange.uri().getRawPath().substring(LIVE.length());
        return api.call().get(path, exchange.uri().getRawQuery());
    }
}
