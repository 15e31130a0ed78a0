package io.ottla.broker.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns environment variables into keys, as Kafka's container images do. For example, {@code KAFKA_LOG_DIRS} sets
 * {@code log.dirs}. Two underscores stand for an underscore, and three for a hyphen. In values, a backslash is an
 * escape character, as in {@code server.properties}. Bitnami's images call the same variables {@code KAFKA_CFG_...}.
 *
 * <p>Some variables name files in {@link #SECRETS}. {@code KAFKA_SSL_KEYSTORE_FILENAME} is a key store, and {@code
 * KAFKA_SSL_KEYSTORE_CREDENTIALS} a file with its password. A variable that ends in {@code _FILE} names a file with the value of
 * its key. Each call of {@link #read} uses its own instance.
 */
public final class KafkaVariables {
    private static final String PREFIX = "KAFKA_";
    private static final String BITNAMI_PREFIX = "KAFKA_CFG_";
    private static final String ROLES = "PROCESS_ROLES";
    static final String CLUSTER_ID = "CLUSTER_ID";

    /** Bitnami's variables for the cluster id, the newer one first. */
    private static final List<String> BITNAMI_CLUSTER_IDS = List.of("KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID");

    /** The folder of key stores and passwords in Kafka's images. */
    private static final Path SECRETS = Path.of("/etc/kafka/secrets");

    /**
     * Maps keys that name a file to the keys that the broker reads. For example, {@code ssl.keystore.credentials} names
     * a file with a password, and {@code ssl.keystore.password} gets this password.
     */
    private static final Map<String, String> FILES = Map.of(
            "ssl.keystore.filename", "ssl.keystore.location",
            "ssl.keystore.credentials", "ssl.keystore.password",
            "ssl.key.credentials", "ssl.key.password",
            "ssl.truststore.filename", "ssl.truststore.location",
            "ssl.truststore.credentials", "ssl.truststore.password");

    private static final char[] STANDS_FOR = {'.', '_', '-'};

    /** These variables set no key of the broker. Most of them are for its JVM or its container. */
    private static final Set<String> ABOUT_THE_PROCESS = Set.of(
            "KAFKA_VERSION",
            "KAFKA_HOME",
            "KAFKA_OPTS",
            "KAFKA_HEAP_OPTS",
            "KAFKA_GC_LOG_OPTS",
            "KAFKA_JVM_PERFORMANCE_OPTS",
            "KAFKA_JMX_OPTS",
            "KAFKA_JMX_HOSTNAME",
            "KAFKA_LOG4J_OPTS",
            "KAFKA_LOG4J_LOGGERS",
            "KAFKA_LOG4J_ROOT_LOGLEVEL",
            "KAFKA_TOOLS_LOG4J_LOGLEVEL",
            "KAFKA_CLUSTER_ID",
            "KAFKA_KRAFT_CLUSTER_ID",
            "KAFKA_ENABLE_KRAFT");

    /** An unescaped line end with the blanks around it. Values from YAML files may have several lines. */
    private static final Pattern LINE_END = Pattern.compile("(?<!\\\\)\\s*\\R\\s*");

    /** The host of a listener. It may contain a variable such as {@code ${provider:key}}. */
    private static final Pattern HOST = Pattern.compile("://(?:\\[[^]]*]|(?:\\$\\{[^}]*}|[^:,])*):");

    private static final String FILE = ".file";

    private final Path secrets;

    /** The values of the variables that name listeners, with commas between them. */
    private final String listeners;

    private final Map<String, String> values = new LinkedHashMap<>();
    private final Map<String, String> places = new LinkedHashMap<>();
    private final Map<String, ValueSource> sources = new LinkedHashMap<>();
    private final Map<String, String> ofBitnami = new LinkedHashMap<>();

    private KafkaVariables(Map<String, String> variables, Path secrets) {
        this.secrets = secrets;
        this.listeners = variables.keySet().stream()
                .filter(name -> keyOf(name).endsWith("listeners") || keyOf(name).endsWith("protocol.map"))
                .map(variables::get)
                .collect(Collectors.joining(","));
    }

    /** True if a variable with this name is meant for a broker or its process. */
    static boolean has(String name) {
        return name.regionMatches(true, 0, PREFIX, 0, PREFIX.length()) || name.equals(CLUSTER_ID);
    }

    /** @throws SettingsException when the meaning of a value is unclear, or a password cannot be read from its file */
    public static GivenKeys read(Map<String, String> environment) {
        return read(environment, SECRETS);
    }

    /** @param secrets the folder of key stores and passwords */
    static GivenKeys read(Map<String, String> environment, Path secrets) {
        Map<String, String> variables = new TreeMap<>(environment);
        variables
                .keySet()
                .removeIf(name -> !has(name)
                        || name.equals(CLUSTER_ID)
                        || ABOUT_THE_PROCESS.contains(name.toUpperCase(Locale.ROOT)));
        dropLeftovers(variables);
        KafkaVariables keys = new KafkaVariables(variables, secrets);
        variables.forEach(keys::add);
        keys.readFiles();
        listenWhereAdvertised(keys.values);
        Optional<String> clusterId = Stream.concat(Stream.of(CLUSTER_ID), BITNAMI_CLUSTER_IDS.stream())
                .map(name -> SettingValue.plain(name, environment.getOrDefault(name, "")))
                .filter(id -> !id.isBlank())
                .findFirst();
        return new GivenKeys(keys.values, keys.places, clusterId, !keys.values.isEmpty(), keys.sources, keys.ofBitnami);
    }

    /**
     * Decides between two variables for one key, such as {@code KAFKA_NUM_PARTITIONS} and {@code
     * KAFKA_CFG_NUM_PARTITIONS}. The variable for the roles shows which image the settings were written for, and that
     * image ignores the other form.
     */
    private static void dropLeftovers(Map<String, String> variables) {
        boolean isForBitnami = variables.containsKey(BITNAMI_PREFIX + ROLES);
        if (isForBitnami == variables.containsKey(PREFIX + ROLES)) {
            return;
        }
        for (String name : List.copyOf(variables.keySet())) {
            if (name.startsWith(BITNAMI_PREFIX)) {
                String plain = PREFIX + name.substring(BITNAMI_PREFIX.length());
                if (!variables.getOrDefault(isForBitnami ? name : plain, "").isBlank()) {
                    if (isForBitnami && DataLocations.isKey(keyOf(name))) {
                        refuseTwoPlaces(variables, name, plain);
                    }
                    variables.remove(isForBitnami ? plain : name);
                }
            }
        }
    }

    /** Bitnami's image has stored the data by the first variable, and release 1.2 by the second. */
    private static void refuseTwoPlaces(Map<String, String> variables, String ofBitnami, String plain) {
        String other = variables.getOrDefault(plain, "");
        if (!other.isBlank() && !other.equals(variables.get(ofBitnami))) {
            throw new SettingsException(ofBitnami + " and " + plain + " give different values to " + keyOf(plain)
                    + "; keep the variable that names the place of your data, and remove the other");
        }
    }

    private void add(String name, String text) {
        String capitals = name.toUpperCase(Locale.ROOT);
        if (capitals.equals("KAFKA_OPTS_FILE") && !text.isBlank()) {
            throw new SettingsException(
                            "options in a file are not read, and may be about logins; put them into KAFKA_OPTS")
                    .at(name);
        }
        boolean isKey = !BitnamiVariables.has(capitals);
        if ((!isKey || capitals.startsWith(BITNAMI_PREFIX)) && !text.isBlank()) {
            ofBitnami.put(capitals, text);
        }
        if (isKey) {
            String key = spelt(keyOf(name));
            put(key, value(name, key, text), name);
        }
    }

    private void put(String key, String value, String variable) {
        String other = values.getOrDefault(key, "");
        if (other.isBlank() || !ProtectingKeys.has(key)) {
            values.put(key, value);
            places.put(key, variable);
        } else if (!value.isBlank() && !value.equals(other)) {
            throw new SettingsException(
                    places.get(key) + " and " + variable + " give different values to " + key + "; remove one of them");
        }
    }

    /** Restores the underscores and hyphens in the names of a listener and a mechanism, as in {@code sasl_ssl}. */
    private String spelt(String key) {
        return key.startsWith(ListenerKey.PREFIX)
                ? ListenerKey.parse(key)
                        .flatMap(own -> own.speltFor(List.of(listeners.split("[^\\w-]+"))))
                        .orElse(key)
                : key;
    }

    /** Replaces the keys that name files by the keys that the broker reads. */
    private void readFiles() {
        for (String named : List.copyOf(values.keySet())) {
            String key = named.endsWith(FILE) ? named.substring(0, named.length() - FILE.length()) : named;
            if (FILES.containsKey(named)) {
                addSecret(
                        FILES.get(named),
                        places.remove(named),
                        SettingValue.unquoted(values.remove(named).strip()));
            } else if (!UnknownKeys.isKnown(named)
                    && UnknownKeys.isKnown(key)
                    && !values.get(named).isBlank()) {
                String variable = places.remove(named);
                addSource(spelt(key), variable, ValueSource.ofFileVariable(variable, values.remove(named)));
            }
        }
    }

    private void addSecret(String key, String variable, String name) {
        Path file = secrets.resolve(name);
        // Kafka's images prefer these files to the key's own variable only if a listener's name ends with SSL.
        boolean prevails =
                values.getOrDefault(key, "").isBlank() || (listeners.contains("SSL://") && Files.exists(file));
        if (name.isEmpty() || !prevails) {
            return;
        }
        if (key.endsWith(".location")) {
            values.put(key, file.toString());
            places.put(key, variable);
        } else if (listeners.contains("SSL") || Files.exists(file)) {
            addSource(
                    key,
                    variable,
                    ValueSource.ofFile(file, variable, "a file in " + secrets + " that holds the password"));
        }
    }

    private void addSource(String key, String variable, ValueSource source) {
        String text = source.read();
        values.put(
                key,
                DataLocations.isKey(key)
                        ? value(variable, key, text.replace("\\", "\\\\"))
                        : SettingValue.of(key, text));
        places.put(key, variable);
        sources.put(key, source);
    }

    static String keyOf(String variable) {
        boolean bitnami = variable.regionMatches(true, 0, BITNAMI_PREFIX, 0, BITNAMI_PREFIX.length());
        String name =
                variable.substring((bitnami ? BITNAMI_PREFIX : PREFIX).length()).toLowerCase(Locale.ROOT);
        StringBuilder key = new StringBuilder(name.length());
        int underscores = 0;
        for (int i = 0; i <= name.length(); i++) {
            boolean underscore = i < name.length() && name.charAt(i) == '_';
            if (underscores > 0 && (!underscore || underscores == STANDS_FOR.length)) {
                key.append(STANDS_FOR[underscores - 1]);
                underscores = 0;
            }
            if (underscore) {
                underscores++;
            } else if (i < name.length()) {
                key.append(name.charAt(i));
            }
        }
        return key.toString();
    }

    /** The line of a properties file that a variable stands for. */
    private static String line(String key, String text) {
        return key + "="
                + LINE_END.matcher(text.replace("\r\n", "\n")).replaceAll(SettingValue.isPlain(key) ? " " : "\\\\n");
    }

    /** Kafka's images write the line of a variable into a file, which Kafka then reads. */
    private static String value(String variable, String key, String text) {
        try {
            String line = line(key, text);
            String value = SettingValue.inLine(key, line);
            if (DataLocations.isKey(key)) {
                DataLocations.check(Map.of(key, value), PropertiesFile.asKafka(line));
            }
            return value;
        } catch (SettingsException e) {
            throw e.at(variable);
        }
    }

    /** If only {@code advertised.listeners} is set, the broker listens on the same ports, on every address. */
    private static void listenWhereAdvertised(Map<String, String> keys) {
        String advertised = keys.getOrDefault("advertised.listeners", "");
        if (!advertised.isBlank() && keys.getOrDefault("listeners", "").isBlank()) {
            keys.put("listeners", HOST.matcher(advertised).replaceAll("://0.0.0.0:"));
        }
    }
}
