package io.ottla.broker.observe.web.secure;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.observe.web.HttpListener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Opens an HTTP server that uses the TLS of a listener for clients. */
public final class HttpsListener {
    /** From this version of Java on, a virtual thread that waits in a synchronized block frees its carrier thread. */
    private static final int JAVA_WITHOUT_PINNING = 24;

    private HttpsListener() {}

    /** @throws IOException when the server cannot listen at this address */
    public static HttpListener bind(InetSocketAddress address, TlsSockets tls) throws IOException {
        HttpsServer server = HttpsServer.create(address, HttpListener.DEFAULT_BACKLOG);
        server.setHttpsConfigurator(new HttpsConfigurator(tls.forServer()) {
            @Override
            public void configure(HttpsParameters connection) {
                connection.setSSLParameters(tls.serverParameters());
            }
        });
        return new HttpListener(server, threads());
    }

    /**
     * Returns the threads for the requests. Java's server waits for encrypted bytes in a synchronized block. With an
     * older Java, a few silent browsers would so block all virtual threads of the process.
     */
    private static ExecutorService threads() {
        return Runtime.version().feature() >= JAVA_WITHOUT_PINNING
                ? Executors.newVirtualThreadPerTaskExecutor()
                : Executors.newCachedThreadPool(task -> {
                    Thread thread = new Thread(task, "ottla-https");
                    thread.setDaemon(true);
                    return thread;
                });
    }
}
