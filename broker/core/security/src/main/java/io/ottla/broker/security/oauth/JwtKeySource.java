package io.ottla.broker.security.oauth;

import io.ottla.broker.text.json.Json.InvalidJsonException;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches an issuer's public keys: at the start, from time to time, for a token whose key is unknown, and when their
 * file has changed. Any thread may ask for the keys.
 */
final class JwtKeySource {
    private static final Logger LOG = LoggerFactory.getLogger(JwtKeySource.class);
    private static final int LIMIT_MS = 5_000;
    private static final int BYTES_MAX = 1 << 20;
    private static final Executor BACKGROUND =
            task -> Thread.ofVirtual().name("ottla-token-keys").start(task);

    private final URI address;
    private final IssuerTls tls;
    private final long pauseNs;
    private final int limitMs;

    private final SharedAttempt attempt = new SharedAttempt();

    private volatile JwtKeys keys = JwtKeys.NONE;

    /** The keys of the last answer that are not used. They are not logged again. */
    private volatile Set<String> leftOut = Set.of();

    /** The end of the last attempt. */
    private volatile long triedNs;

    /** What {@link #fileTimeMs} returned just before the last attempt. */
    private volatile long triedFileTimeMs;

    /** @param limitMs the time limit for a fetch */
    JwtKeySource(URI address, IssuerTls tls, long pauseMs, int limitMs) {
        this.address = address;
        this.tls = tls;
        this.limitMs = limitMs;
        this.pauseNs = TimeUnit.MILLISECONDS.toNanos(pauseMs);
        this.triedNs = System.nanoTime() - pauseNs;
    }

    /**
     * Begins to fetch the keys, and does so again after each {@code refreshMs}.
     *
     * @param pauseMs the shortest time between two fetches, however many unknown keys the tokens name
     */
    static JwtKeySource open(URI address, IssuerTls tls, long refreshMs, long pauseMs) {
        JwtKeySource source = new JwtKeySource(address, tls, pauseMs, LIMIT_MS);
        BACKGROUND.execute(() -> source.newerThan(JwtKeys.NONE));
        refreshLater(new WeakReference<>(source), refreshMs);
        return source;
    }

    /**
     * Fetches the keys after each {@code refreshMs}. Ends when nothing else uses the source, for example because its
     * listener was closed.
     */
    private static void refreshLater(WeakReference<JwtKeySource> source, long refreshMs) {
        CompletableFuture.delayedExecutor(refreshMs, TimeUnit.MILLISECONDS, BACKGROUND)
                .execute(() -> {
                    JwtKeySource used = source.get();
                    if (used != null) {
                        used.newerThan(used.keys);
                        refreshLater(source, refreshMs);
                    }
                });
    }

    /** The keys that are known now. A changed file is read first, so that a removed key is not trusted any longer. */
    JwtKeys keys() {
        // An attempt that another thread has begun may have missed the change.
        while (fileTimeMs() != triedFileTimeMs) {
            attempt.run(this::fetchAndNoteTimes);
        }
        return keys;
    }

    /** When the file with the keys was last changed; 0 if it is missing, or if the keys come from a server. */
    private long fileTimeMs() {
        return isFile() ? new File(address.getPath()).lastModified() : 0;
    }

    private boolean isFile() {
        return address.getScheme().equals("file");
    }

    /**
     * Tries to fetch newer keys than {@code known}, and waits for the issuer. Returns the keys that are known then.
     * Makes no attempt if newer keys are here already, or during the pause after the last attempt.
     */
    JwtKeys newerThan(JwtKeys known) {
        attempt.run(() -> {
            if (keys == known && System.nanoTime() - triedNs >= pauseNs) {
                fetchAndNoteTimes();
            }
        });
        return keys;
    }

    private void fetchAndNoteTimes() {
        long fileTimeMs = fileTimeMs();
        // A server may be down for a while. But an operator who empties or deletes the file wants to revoke its keys.
        keys = fetch().orElse(isFile() ? JwtKeys.NONE : keys);
        triedFileTimeMs = fileTimeMs;
        triedNs = System.nanoTime();
    }

    /** Empty, with a warning, if the address has no usable key. */
    private Optional<JwtKeys> fetch() {
        String consequence = isFile() ? "all tokens are refused" : "the keys from before stay in use";
        try {
            JwtKeys fetched = JwtKeys.read(isFile() ? readFile() : download());
            logLeftOut(fetched);
            if (!fetched.isEmpty()) {
                return Optional.of(fetched);
            }
            LOG.warn("The key set at {} has no key for signatures; {}", AddressText.withoutLogin(address), consequence);
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "The keys for tokens cannot be read from {}: {}",
                    AddressText.withoutLogin(address),
                    AddressText.withoutLogin(e));
        } catch (InvalidJsonException e) {
            LOG.warn(
                    "The response from {} is no key set; {}. Set"
                            + " sasl.oauthbearer.jwks.endpoint.url to the jwks_uri of the issuer",
                    AddressText.withoutLogin(address),
                    consequence);
        }
        return Optional.empty();
    }

    private void logLeftOut(JwtKeys fetched) {
        fetched.leftOut().stream()
                .distinct()
                .filter(key -> !leftOut.contains(key))
                .forEach(key -> LOG.info(
                        "Of the key set at {}, this node leaves out the key {}",
                        AddressText.withoutSecrets(address),
                        key));
        leftOut = Set.copyOf(fetched.leftOut());
    }

    private byte[] readFile() throws IOException {
        try (InputStream in = new FileInputStream(address.getPath())) {
            byte[] all = in.readNBytes(BYTES_MAX + 1);
            if (all.length > BYTES_MAX) {
                throw new IOException("the file has more than " + BYTES_MAX + " bytes");
            }
            return all;
        }
    }

    /** The request has no secret, so it may follow a redirect, unless that leads from HTTPS to HTTP. */
    private byte[] download() throws IOException {
        HttpResponse<byte[]> response = new IssuerHttp(tls, limitMs, limitMs, BYTES_MAX)
                .send(HttpRequest.newBuilder(address).build(), HttpClient.Redirect.NORMAL);
        if (response.statusCode() >= HttpURLConnection.HTTP_MULT_CHOICE) {
            throw new IOException("it responds with status " + response.statusCode());
        }
        return response.body();
    }
}
