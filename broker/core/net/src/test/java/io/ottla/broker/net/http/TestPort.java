package io.ottla.broker.net.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ottla.broker.net.tls.TlsSockets;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** For tests: a port whose time passes only by {@link #pass}, and raw connections to it. */
final class TestPort implements AutoCloseable {
    static final int BODY_BYTES_MAX = 1 << 20;

    /** More than the kernel's buffers take. */
    static final int LARGE_BYTES = 8 << 20;

    private static final int TURNS = 50;
    private static final Pattern LENGTH = Pattern.compile("Content-Length: (\\d+)", Pattern.CASE_INSENSITIVE);

    /** Gets a permit for each request of {@code /held}. */
    final Semaphore held = new Semaphore(0);

    private final CountDownLatch never = new CountDownLatch(1);
    private final List<Socket> sockets = new ArrayList<>();
    private final HttpPort port;

    TestPort(int connectionsMax, long memoryBytes) {
        this(connectionsMax, memoryBytes, Optional.empty());
    }

    TestPort(int connectionsMax, long memoryBytes, Optional<TlsSockets> tls) {
        try {
            port = new HttpPort(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    tls,
                    Executors.newVirtualThreadPerTaskExecutor(),
                    new HttpLimits(connectionsMax, memoryBytes, TimeUnit.HOURS.toMillis(1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        port.start(this::handle);
    }

    private void handle(HttpExchange exchange) throws IOException {
        switch (exchange.uri().getPath()) {
            case "/echo" -> echo(exchange);
            case "/large" -> exchange.send(200, "text/plain", new byte[LARGE_BYTES]);
            case "/parts" -> {
                exchange.beginParts(200, "text/plain", "one".getBytes(ISO_8859_1), 0);
                exchange.sendPart("two".getBytes(ISO_8859_1));
            }
            case "/held" -> hold(exchange);
            case "/silent" -> {}
            default -> exchange.send(200, "text/plain", exchange.uri().getPath().getBytes(ISO_8859_1));
        }
    }

    private static void echo(HttpExchange exchange) throws IOException {
        try {
            exchange.send(200, "text/plain", exchange.body(BODY_BYTES_MAX));
        } catch (HttpRefusal e) {
            exchange.send(e.status(), "text/plain", e.getMessage().getBytes(ISO_8859_1));
        }
    }

    private void hold(HttpExchange exchange) throws IOException {
        exchange.body(BODY_BYTES_MAX);
        held.release();
        try {
            never.await();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** Connects, and sends a text in which each line end stands for CR LF. */
    Socket send(String text) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(64 << 10);
        socket.setSoTimeout(60_000);
        socket.connect(port.address());
        return send(socket, text);
    }

    static Socket send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.replace("\n", "\r\n").getBytes(ISO_8859_1));
        return socket;
    }

    static String post(String path, int bytes) {
        return "POST " + path + " HTTP/1.1\nContent-Length: " + bytes + "\n\n";
    }

    /** Lets the port do all that it can, and then lets time pass. */
    void pass(int checks) {
        // In each turn, the loop reads its sockets, and sends a piece of each response that the kernel has room for.
        for (int turn = 0; turn < TURNS; turn++) {
            port.loop().schedule(() -> {}, 0, TimeUnit.SECONDS).syncUninterruptibly();
        }
        for (int check = 0; check < checks; check++) {
            port.loop().submit(port.occupancy()::check).syncUninterruptibly();
        }
    }

    /** Lets time pass until the port answers. */
    String awaitResponse(Socket socket) throws IOException {
        while (socket.getInputStream().available() == 0) {
            pass(1);
        }
        return response(socket);
    }

    static String head(Socket socket) throws IOException {
        InputStream in = socket.getInputStream();
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("the connection has ended after: " + head);
            }
            head.append((char) next);
        }
        return head.toString();
    }

    /** Reads a response of known length, and returns its status and body. */
    static String response(Socket socket) throws IOException {
        String head = head(socket);
        Matcher length = LENGTH.matcher(head);
        byte[] body = socket.getInputStream().readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
        return head.substring("HTTP/1.1 ".length(), "HTTP/1.1 200 ".length()) + new String(body, ISO_8859_1);
    }

    /** Reads until the port closes the connection. */
    static String rest(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        port.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
