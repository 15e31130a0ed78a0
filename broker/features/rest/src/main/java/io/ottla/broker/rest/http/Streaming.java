package io.ottla.broker.rest.http;

import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.http.HttpRefusal;
import io.ottla.broker.rest.form.Problem;
import io.ottla.broker.rest.form.RecordSplitter;
import io.ottla.broker.rest.form.V3Stream;
import io.ottla.registry.decide.Refusal;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Answers the records of v3 while more of them arrive. All records that have arrived are stored together, and nothing is
 * read meanwhile, so a fast client is slowed down to the pace of the cluster. Used by the request's thread.
 */
final class Streaming {
    private final HttpExchange exchange;
    private final Production production;
    private final RecordSplitter splitter = new RecordSplitter(RestEndpoint.BODY_BYTES_MAX);
    private boolean hasBegun;

    Streaming(HttpExchange exchange, Production production) {
        this.exchange = exchange;
        this.production = production;
    }

    /** A problem before the first report is thrown. A later one becomes the last report. */
    void run() throws IOException, InterruptedException {
        // Many clients read the response only after they have sent everything, and would never take the reports.
        if (exchange.announcedBytes() > 0 && exchange.announcedBytes() <= RestEndpoint.BODY_BYTES_MAX) {
            splitter.add(exchange.body(RestEndpoint.BODY_BYTES_MAX));
            splitter.end();
        }
        try {
            answerAll();
        } catch (Problem | HttpRefusal | Refusal failure) {
            if (!hasBegun) {
                throw failure;
            }
            exchange.sendPart(V3Stream.lineFor(RestEndpoint.problemOf(failure)));
        }
    }

    private void answerAll() throws IOException, InterruptedException {
        boolean isLast = false;
        while (!isLast) {
            Optional<ByteBuffer> portion = splitter.next();
            if (portion.isPresent()) {
                V3Stream.Reports reports = production.answer(portion.get(), V3Stream::answer);
                isLast = reports.isBroken() || splitter.isDone();
                send(reports.lines().toByteArray(), isLast);
            } else if (splitter.isDone()) {
                isLast = true;
            } else {
                readMore();
            }
        }
    }

    private void readMore() throws IOException {
        byte[] more = exchange.bodyPart(splitter.keptBytes());
        if (more.length == 0) {
            splitter.end();
        } else {
            splitter.add(more);
        }
    }

    private void send(byte[] lines, boolean isLast) throws IOException {
        if (hasBegun) {
            exchange.sendPart(lines);
        } else if (isLast) {
            exchange.send(HttpURLConnection.HTTP_OK, Route.JSON, lines);
        } else {
            hasBegun = true;
            exchange.beginParts(HttpURLConnection.HTTP_OK, Route.JSON, lines, splitter.keptBytes());
        }
    }
}
