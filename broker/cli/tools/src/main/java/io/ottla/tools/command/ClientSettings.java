package io.ottla.tools.command;

import static io.ottla.broker.text.option.Option.flag;
import static io.ottla.broker.text.option.Option.text;

import io.ottla.broker.text.FileText;
import io.ottla.broker.text.NotTextException;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.option.WrongUseException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.Utils;

/** The settings of Kafka's client for a command, from {@code --command-config} and {@code --bootstrap-server}. */
public final class ClientSettings {
    public static final Option<String> SERVERS = text(
            "--bootstrap-server",
            "HOST:PORT",
            "Brokers of the cluster. By default, those of the profile, or localhost:9092.");
    public static final Option<String> FILE =
            text("--command-config", "FILE", "A client's settings for TLS and the login, as for Kafka's tools.");
    public static final Option<String> PROFILE =
            text("--profile", "NAME", "Takes the address and the login from this profile.");
    public static final Option<String> REGISTRY = text(
            "--schema-registry",
            "URL",
            "The schema registry. By default, it is schema.registry.url in the settings, or else port 8081 of the bootstrap servers.");
    public static final Option<Boolean> HELP =
            flag("--help", "Prints this help.").orShort("-h");

    private static final List<Option<?>> OPTIONS = List.of(SERVERS, FILE, PROFILE, REGISTRY, HELP);

    private static final String SERVERS_KEY = "bootstrap.servers";
    private static final String TOKEN_URL_KEY = "sasl.oauthbearer.token.endpoint.url";
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private ClientSettings() {}

    /** Returns a command's own options, and those of {@link #addTo}. */
    @SafeVarargs
    public static List<Option<?>> optionsWith(List<Option<?>>... sections) {
        List<Option<?>> all = new ArrayList<>(OPTIONS);
        for (List<Option<?>> section : sections) {
            all.addAll(section);
        }
        return all;
    }

    /** Adds the options that lead to a cluster, {@code --help} and the exit codes. */
    public static Usage addTo(Usage usage) {
        return usage.section("The cluster:", OPTIONS)
                .exitCodes("0 success, 1 refused or failed, 2 wrong option or setting");
    }

    public static Map<String, Object> of(Arguments options) {
        Map<String, Object> settings = inFile(options);
        if (settings.containsKey("sasl.username")
                && !settings.containsKey("sasl.jaas.config")
                && System.getProperty("java.security.auth.login.config") == null) {
            throw new WrongUseException("sasl.username is a key of librdkafka; set sasl.mechanism and sasl.jaas.config"
                    + " instead, as for Kafka's tools");
        }
        options.value(SERVERS).ifPresent(servers -> settings.put(SERVERS_KEY, servers));
        settings.putIfAbsent(SERVERS_KEY, "localhost:9092");
        settings.putIfAbsent("client.id", "ottla");
        settings.putIfAbsent("metric.reporters", "");
        settings.putIfAbsent("enable.metrics.push", "false");
        // The file may be an application's. Its interceptors could change records, and are rarely on the class path.
        settings.remove("interceptor.classes");
        return settings;
    }

    /**
     * Returns the settings of {@link #FILE}, and lets Kafka's client fetch its token from the URL in these settings.
     * Kafka's client refuses each URL that {@value #ALLOWED_URLS} does not list, while Ottla's other commands follow
     * that system property only if the user has set it.
     */
    public static Map<String, Object> inFile(Arguments options) {
        Map<String, Object> settings =
                options.value(FILE).map(ClientSettings::read).orElseGet(HashMap::new);
        if (settings.get(TOKEN_URL_KEY) instanceof String url && System.getProperty(ALLOWED_URLS) == null) {
            System.setProperty(ALLOWED_URLS, url.strip());
        }
        return settings;
    }

    /** Returns the settings of a consumer that joins no group, creates no topic, and reads only where it is told to. */
    public static Map<String, Object> ofConsumer(Map<String, Object> given) {
        Map<String, Object> settings = new HashMap<>(given);
        settings.keySet().removeIf(key -> key.startsWith("group."));
        settings.put("enable.auto.commit", "false");
        settings.put("allow.auto.create.topics", "false");
        settings.put("auto.offset.reset", "none");
        settings.put("key.deserializer", ByteArrayDeserializer.class);
        settings.put("value.deserializer", ByteArrayDeserializer.class);
        // A fetch that waits at the end of a log would delay the next step, and the end of the command.
        settings.put("fetch.min.bytes", 0);
        // Each broker's response is in the heap, together with the next one.
        settings.putIfAbsent("fetch.max.bytes", 2 << 20);
        // The system then sizes the socket's buffer. The client's default of 64 KB takes many reads for each response.
        settings.putIfAbsent("receive.buffer.bytes", -1);
        // The client also waits this long between two requests for metadata, at each start.
        settings.putIfAbsent("retry.backoff.ms", 10);
        settings.putIfAbsent("default.api.timeout.ms", 30_000);
        return settings;
    }

    public static Map<String, Object> read(String file) {
        try (InputStream in = new FileInputStream(file)) {
            Properties properties = new Properties();
            properties.load(new StringReader(FileText.readVerbatim(in)));
            return new HashMap<>(Utils.propsToMap(properties));
        } catch (NotTextException refused) {
            throw new WrongUseException("cannot read " + file + ": " + refused.getReason());
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new WrongUseException("cannot read the file of " + FILE + ": " + unreadable.getMessage());
        }
    }
}
