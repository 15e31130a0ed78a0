package io.ottla.tools.registry;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.option.WrongUseException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;

/** Asks a registry with Confluent's API. It follows no redirect, which could lead a login to another host. */
public final class RegistryClient {
    private static final int BODY_BYTES_MAX = 8 << 20;
    private static final int MESSAGE_LENGTH_MAX = 2_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration GUESS_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** A registry that has answered before may be restarting, or choosing a leader. */
    private static final int ROUNDS = 4;

    record Answer(int status, String body) {
        boolean isOk() {
            return status == HttpURLConnection.HTTP_OK;
        }

        /** Empty unless the body is a JSON object. */
        Optional<JsonFields> json() {
            try {
                return Optional.of(new JsonFields(Json.object(body)));
            } catch (Json.InvalidJsonException other) {
                return Optional.empty();
            }
        }

        String reason() {
            String message = json().map(json -> json.values().get("message"))
                    .map(text -> ": " + text)
                    .orElse("");
            return "status " + status + message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX));
        }
    }

    private final RegistrySettings settings;
    private final List<URI> servers;
    private final Optional<SSLSocketFactory> tls;
    private final Duration timeout;
    private final Duration pause;
    private final Set<URI> challengers = new HashSet<>();
    private boolean isFound;

    /** @param timeout the longest silence of a server. A connection gets half of it */
    RegistryClient(RegistrySettings settings, Duration timeout, Duration pause) {
        this.settings = settings;
        this.servers = new ArrayList<>(settings.servers());
        this.tls = servers.stream().filter(RegistrySettings::isHttps).findAny().map(any -> settings.tlsSockets());
        this.timeout = timeout;
        this.pause = pause;
    }

    /**
     * Returns a client whose registry has answered.
     *
     * @param option the value of {@code --schema-registry}
     * @param given the settings of a client of Kafka
     */
    public static RegistryClient connect(Optional<String> option, Map<?, ?> given) {
        RegistryClient registry = new RegistryClient(RegistrySettings.of(option, given), TIMEOUT, PAUSE);
        registry.check();
        return registry;
    }

    /** Like {@link #connect}, for a default address, where a firewall may drop each packet. Empty if nothing answers. */
    static Optional<RegistryClient> guess(Map<?, ?> given) {
        RegistryClient registry = null;
        try {
            registry = new RegistryClient(RegistrySettings.of(Optional.empty(), given), GUESS_TIMEOUT, Duration.ZERO);
            registry.check();
            return Optional.of(registry);
        } catch (RegistryException | WrongUseException absent) {
            // A server that wants a login is not absent. The caller's first request fails with that cause.
            return Optional.ofNullable(registry).filter(found -> found.isFound);
        }
    }

    /** Makes sure that a registry answers, and takes the login. */
    void check() {
        Answer answer = send("/schemas/types", Optional.empty(), 1);
        boolean isList = answer.isOk() && answer.body().strip().startsWith("[");
        if (!isList && answer.status() != HttpURLConnection.HTTP_FORBIDDEN) {
            throw new RegistryException(servers.getFirst() + " is no schema registry: /schemas/types has "
                    + (answer.isOk() ? "no list" : answer.reason()) + ". Name one by --schema-registry URL");
        }
        isFound = true;
    }

    /**
     * Returns an answer, or a refusal that is about this path.
     *
     * @throws RegistryException if no server answers, or one refuses the login
     */
    Answer get(String path) {
        return send(path, Optional.empty(), ROUNDS);
    }

    /** Like {@link #get}. The request may be repeated, which is safe for a look-up, a check and a registration. */
    Answer post(String path, String json) {
        return send(path, Optional.of(json), ROUNDS);
    }

    private Answer send(String path, Optional<String> json, int rounds) {
        Map<URI, String> failures = new LinkedHashMap<>();
        boolean mayNeedTls = false;
        for (int attempt = 0; attempt < rounds * servers.size(); attempt++) {
            if (attempt > 0 && attempt % servers.size() == 0) {
                LockSupport.parkNanos(pause.toNanos());
            }
            URI server = servers.getFirst();
            try {
                return ask(server, path, json);
            } catch (IOException failure) {
                failures.put(server, server + " (" + reasonOf(failure) + ")");
                mayNeedTls |= pointsToTls(failure);
                Collections.rotate(servers, -1);
            }
        }
        String places = String.join(", ", failures.values());
        if (isFound) {
            throw new RegistryException("the schema registry fails at " + places);
        }
        throw new RegistryException("no schema registry responds at " + places + ". "
                + (mayNeedTls
                        ? "Check whether the server uses TLS. If so, its URL begins with https://, and the file of"
                                + " --command-config needs ssl.truststore.location, and ssl.keystore.location if the"
                                + " server wants a certificate"
                        : "Start Ottla with --schemas, or name another registry by --schema-registry URL"));
    }

    /** True for a failed handshake, and for a server that accepts a connection and closes it without a response. */
    private static boolean pointsToTls(IOException failure) {
        return failure instanceof SSLException
                || (failure instanceof SocketException
                        && String.valueOf(failure.getMessage()).matches("Unexpected end of file.*|Connection reset.*"));
    }

    private static String reasonOf(IOException failure) {
        return failure instanceof UnknownHostException
                ? "unknown host"
                : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }

    private Answer ask(URI server, String path, Optional<String> json) throws IOException {
        Optional<RegistrySettings.Login> login = settings.loginFor(server);
        boolean isHeldBack = login.isPresent() && login.get().waitsForChallenge() && !challengers.contains(server);
        Answer answer = exchange(URI.create(server + path), json, isHeldBack ? Optional.empty() : login);
        if (answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            if (isHeldBack) {
                challengers.add(server);
                return ask(server, path, json);
            }
            isFound = true;
            throw new RegistryException("the schema registry at " + server
                    + (login.isPresent() ? " refuses the login" : " needs a login") + ". The file of --command-config"
                    + " gives one by " + RegistrySettings.URL + "=" + server + " and " + RegistrySettings.USER_INFO
                    + "=NAME:PASSWORD, or bearer.auth.token=TOKEN. It has responded with " + answer.reason());
        }
        if (!answer.isOk() && !Set.of(400, 403, 404, 409, 413, 422).contains(answer.status())) {
            throw new IOException(answer.reason() + (answer.status() / 100 == 3 ? ": redirects are not followed" : ""));
        }
        return answer;
    }

    private Answer exchange(URI url, Optional<String> json, Optional<RegistrySettings.Login> login) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        if (connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(tls.orElseThrow());
            if (!settings.verifiesHostName()) {
                https.setHostnameVerifier((host, session) -> true);
            }
        }
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout((int) timeout.toMillis() / 2);
        connection.setReadTimeout((int) timeout.toMillis());
        connection.setRequestProperty("Accept", "application/vnd.schemaregistry.v1+json, application/json");
        login.ifPresent(given -> connection.setRequestProperty("Authorization", given.authorization()));
        if (json.isPresent()) {
            connection.setDoOutput(true);
            connection.setRequestProperty("Content-Type", "application/vnd.schemaregistry.v1+json");
            try (OutputStream out = connection.getOutputStream()) {
                out.write(json.get().getBytes(StandardCharsets.UTF_8));
            }
        }
        int status = connection.getResponseCode();
        if (status < 0) {
            connection.disconnect();
            throw new IOException("it does not speak HTTP");
        }
        try (InputStream in =
                status == HttpURLConnection.HTTP_OK ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] body = in == null ? new byte[0] : in.readNBytes(BODY_BYTES_MAX + 1);
            if (body.length > BODY_BYTES_MAX) {
                throw new IOException("its response has more than " + BODY_BYTES_MAX + " bytes");
            }
            return new Answer(status, new String(body, StandardCharsets.UTF_8));
        }
    }
}
