package io.ottla.bench.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.compat.process.NodeSecurity;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** A request with a number of records, which is sent again and again over kept connections. */
record Post(String title, URI address, String type, String body, int records) {
    private static final Pattern OFFSET = Pattern.compile("\"offset\":[0-9]");
    private static final String LOGIN = "Basic "
            + Base64.getEncoder().encodeToString((NodeSecurity.USER + ":" + NodeSecurity.PASSWORD).getBytes(UTF_8));

    /** Returns the number of stored records. Fails if any record has no offset. */
    long repeat(SSLSocketFactory tls, int connections, Duration time) throws InterruptedException, ExecutionException {
        long endNs = System.nanoTime() + time.toNanos();
        Callable<Long> client = () -> {
            long stored = 0;
            for (; System.nanoTime() - endNs < 0; stored += records) {
                send(tls);
            }
            return stored;
        };
        long sum = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(connections)) {
            for (Future<Long> stored : threads.invokeAll(Collections.nCopies(connections, client))) {
                sum += stored.get();
            }
        }
        return sum;
    }

    private void send(SSLSocketFactory tls) throws IOException {
        var connection = (HttpsURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
        connection.setSSLSocketFactory(tls);
        connection.setRequestProperty("Authorization", LOGIN);
        connection.setRequestProperty("Content-Type", type);
        connection.setRequestProperty("X-Ottla-Console", "1");
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body.getBytes(UTF_8));
        }
        try (InputStream in = connection.getInputStream()) {
            String response = new String(in.readAllBytes(), UTF_8);
            if (OFFSET.matcher(response).results().count() != records) {
                throw new IOException("not all records are stored: " + response);
            }
        }
    }
}
