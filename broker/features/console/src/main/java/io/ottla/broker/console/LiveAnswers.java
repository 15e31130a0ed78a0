package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.request.Weight;
import io.ottla.broker.net.http.HttpExchange;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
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

    private final LongSupplier clockMs;

    LiveAnswers(LongSupplier clockMs) {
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

    /** Each open page needs one each second, so it is cheap. If two are equal by chance, a page misses one change. */
    static long fingerprint(byte[] json) {
        CRC32C checksum = new CRC32C();
        checksum.update(json);
        return ((long) json.length << Integer.SIZE) | checksum.getValue();
    }

    /**
     * Sends the JSON again whenever it changes. Returns at once if the sender gets no place, and after an error. The
     * page then asks again, and gets the error as an answer.
     *
     * @param api called for each line, since the user's login may end
     * @param first the fingerprint of the first line
     */
    void follow(HttpExchange exchange, Callable<Api> api, Turn turn, long first) throws InterruptedException {
        long endMs = clockMs.getAsLong() + LIVE_MS;
        long sent = first;
        try {
            turn.beginStream();
            while (clockMs.getAsLong() < endMs) {
                api.call().awaitNext();
                sent = renew(exchange, api, turn, sent);
            }
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            LOG.debug("A live response ends early", e);
        }
    }

    /** Sends the present JSON if it has another fingerprint than {@code sent}, and returns its fingerprint. */
    private static long renew(HttpExchange exchange, Callable<Api> api, Turn turn, long sent) throws Exception {
        turn.take();
        byte[] json = get(exchange, api);
        long present = fingerprint(json);
        if (present != sent) {
            turn.send(exchange, json.length, () -> exchange.sendPart(line(json)));
        }
        turn.pause();
        return present;
    }

    private static byte[] get(HttpExchange exchange, Callable<Api> api) throws Exception {
        String path = exchange.uri().getRawPath().substring(LIVE.length());
        return api.call().get(path, exchange.uri().getRawQuery());
    }
}
