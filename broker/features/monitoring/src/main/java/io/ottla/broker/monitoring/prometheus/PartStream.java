package io.ottla.broker.monitoring.prometheus;

import io.ottla.broker.net.http.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** Sends each write as a part of a response. Used by the request's thread. */
final class PartStream extends OutputStream {
    private final HttpExchange exchange;

    PartStream(HttpExchange exchange) {
        this.exchange = exchange;
    }

    @Override
    public void write(int one) throws IOException {
        exchange.sendPart(new byte[] {(byte) one});
    }

    @Override
    public void write(byte[] bytes, int start, int length) throws IOException {
        exchange.sendPart(Arrays.copyOfRange(bytes, start, start + length));
    }
}
