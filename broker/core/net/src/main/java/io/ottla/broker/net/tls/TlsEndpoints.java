package io.ottla.broker.net.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * The TLS of a node's listeners. Each has {@link HandshakeThreads} of its own, so that no crowd of clients
 * delays the handshakes of controllers. Another thread reads the key and certificate
 * files every few seconds. When they have changed, new connections use the new keys and certificates. Kubernetes
 * replaces these files behind symbolic links, where a file watcher would miss the change.
 */
public final class TlsEndpoints implements AutoCloseable {
    private static final long LOOK_INTERVAL_MS = 2_000;
    private static final long FIRST_LOOK_MS_MAX = 120_000;

    private final Map<String, TlsEndpoint> byListener = new LinkedHashMap<>();
    private final List<HandshakeThreads> handshakes = new ArrayList<>();
    private final ScheduledExecutorService stores =
            Executors.newSingleThreadScheduledExecutor(task -> daemon(task, "ottla-tls-stores"));

    private TlsEndpoints() {}

    private static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** @throws TlsException when keys, certificates or algorithms of a listener cannot be used */
    public static TlsEndpoints open(Collection<TlsSettings> settings) throws TlsException {
        TlsEndpoints opened = new TlsEndpoints();
        try {
            for (TlsSettings each : settings) {
                var threads = new HandshakeThreads(Runtime.getRuntime().availableProcessors(), System::nanoTime);
                opened.handshakes.add(threads);
                opened.byListener.put(each.listener(), TlsEndpoint.open(each, threads));
            }
        } catch (TlsException | RuntimeException e) {
            opened.close();
            throw e;
        }
        for (TlsEndpoint endpoint : opened.byListener.values()) {
            var unused = opened.stores.scheduleWithFixedDelay(
                    () -> endpoint.refresh(Instant.now()), LOOK_INTERVAL_MS, LOOK_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
        return opened;
    }

    /** Refuses the same settings as {@link #open}, but starts no thread and loads no native code. */
    public static void tryOut(Collection<TlsSettings> settings) throws TlsException {
        for (TlsSettings each : settings) {
            TlsEndpoint.openWithJava(each, Runnable::run);
        }
    }

    /** The TLS of the listener with this name; empty if it uses none. */
    public Optional<TlsEndpoint> of(String listener) {
        return Optional.ofNullable(byListener.get(listener));
    }

    /** The certificate that each listener shows now. Called from any thread. */
    public Map<String, X509Certificate> certificates() {
        Map<String, X509Certificate> certificates = new LinkedHashMap<>();
        byListener.forEach((name, endpoint) -> endpoint.certificate().ifPresent(own -> certificates.put(name, own)));
        return certificates;
    }

    /**
     * Checks changed settings before they are stored. Reads the key and certificate files, and so waits for the disk.
     * Called from any thread.
     *
     * @throws TlsException when the listener cannot use the settings
     */
    public void check(TlsSettings settings) throws TlsException {
        TlsEndpoint endpoint = byListener.get(settings.listener());
        if (endpoint != null) {
            endpoint.check(settings);
        }
    }

    /**
     * Sets the source of the listeners' settings. Another thread asks it soon, and again at each look at the files.
     * Called from any thread.
     *
     * @param settings reads the present settings of the listener with a name
     */
    public void follow(Function<String, TlsSettings> settings) {
        try {
            stores.execute(() -> byListener.forEach((name, endpoint) -> endpoint.follow(() -> settings.apply(name))));
        } catch (RejectedExecutionException closed) {
            // The node stops, and needs no other certificates.
        }
    }

    /**
     * Waits until a listener has tried the settings of the last {@link #follow}. Called before the listener accepts its
     * first connection, since a connection keeps its rights for as long as it is open.
     *
     * @throws TlsException when the listener cannot use these settings, and may so accept clients that they refuse
     */
    public void awaitSettings(String listener) throws TlsException, InterruptedException {
        TlsEndpoint endpoint = byListener.get(listener);
        if (endpoint == null) {
            return;
        }
        Optional<String> problem;
        try {
            problem = stores.submit(endpoint::whyTooOpen).get(FIRST_LOOK_MS_MAX, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            problem = Optional.of("the key store or the trust store cannot be read (" + e + ")");
        }
        if (problem.isPresent()) {
            throw new TlsException("listener " + listener + " cannot use its dynamic settings, and would accept clients"
                    + " that they refuse: " + problem.get()
                    + ". Repair that, or give ssl.client.auth and the trust store"
                    + " their dynamic values in the configuration file");
        }
    }

    @Override
    public void close() {
        stores.shutdownNow();
        handshakes.forEach(HandshakeThreads::shutdown);
    }
}
