package io.ottla.broker.observe.web;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The port of an HTTP server, and the threads of its requests. It binds first, and answers from its start on. */
public final class HttpListener implements AutoCloseable {
    /** Lets Java choose how many connections may wait to be accepted. */
    public static final int DEFAULT_BACKLOG = 0;

    private final HttpServer server;
    private final ExecutorService threads;

    /** Takes over a server that is bound but not started, and its threads. */
    public HttpListener(HttpServer server, ExecutorService threads) {
        this.server = server;
        this.threads = threads;
    }

    /** Binds a port without TLS. Each request gets a virtual thread, so that a slow client delays no other. */
    public static HttpListener bind(InetSocketAddress address, int backlog) throws IOException {
        return bind(address, backlog, Executors.newVirtualThreadPerTaskExecutor());
    }

    /** Binds a port without TLS, and takes over the threads. */
    public static HttpListener bind(InetSocketAddress address, int backlog, ExecutorService threads)
            throws IOException {
        return new HttpListener(HttpServer.create(address, backlog), threads);
    }

    /** The bound address, with the real port. */
    public InetSocketAddress address() {
        return server.getAddress();
    }

    /** The threads of the requests. Closing the listener interrupts all their tasks. */
    public ExecutorService threads() {
        return threads;
    }

    /** @param handlers by the start of the paths that they answer */
    public void start(Map<String, HttpHandler> handlers) {
        start(handlers, threads);
    }

    /** @param admission passes the requests that it admits on to {@link #threads} */
    public void start(Map<String, HttpHandler> handlers, Executor admission) {
        server.setExecutor(admission);
        handlers.forEach(server::createContext);
        server.start();
    }

    /** Stops serving, and interrupts the requests in progress without waiting for them. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
