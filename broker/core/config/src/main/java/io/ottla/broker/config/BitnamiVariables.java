package io.ottla.broker.config;

import io.ottla.broker.config.provider.ConfigProviders;
import io.ottla.controller.configdef.BrokerConfigs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The variables for TLS and logins of Bitnami's image. Their meaning depends on the listeners, so they become keys only
 * when all sources are read. As in that image, a key that is set prevails, and {@code NAME_FILE} names a file with the
 * value of {@code NAME}. Each instance serves one reading of the settings.
 */
final class BitnamiVariables {
    private static final String FILE = "_FILE";
    private static final String FOLDER = "KAFKA_MOUNTED_CONF_DIR";

    /** The names in older images, by today's. */
    private static final Map<String, List<String>> FORMER = Map.of(
            BitnamiLogins.CLIENT_USERS, List.of("KAFKA_CLIENT_USER", "KAFKA_BROKER_USER"),
            BitnamiLogins.CLIENT_PASSWORDS, List.of("KAFKA_CLIENT_PASSWORD", "KAFKA_BROKER_PASSWORD"));

    private final Map<String, String> variables;
    private final NodeKeys keys;

    private BitnamiVariables(Map<String, String> variables, NodeKeys keys) {
        this.variables = variables;
        this.keys = keys;
    }

    /** True for these variables. They are not the names of keys. */
    static boolean has(String name) {
        return isOfTls(name) || isOfLogins(name) || withoutFile(name).equals(FOLDER);
    }

    static boolean isOfTls(String name) {
        return switch (withoutFile(name)) {
            case BitnamiTls.TYPE, BitnamiTls.PASSWORD, BitnamiTls.TRUST_STORE -> true;
            default -> name.startsWith(BitnamiTls.PREFIX) && withoutFile(name).endsWith(BitnamiTls.AUTH_SUFFIX);
        };
    }

    static boolean isOfLogins(String name) {
        String plain = withoutFile(name);
        return switch (plain) {
            case BitnamiLogins.CLIENT_USERS,
                    BitnamiLogins.CLIENT_PASSWORDS,
                    BitnamiLogins.BROKER_USER,
                    BitnamiLogins.BROKER_PASSWORD,
                    BitnamiLogins.CONTROLLER_USER,
                    BitnamiLogins.CONTROLLER_PASSWORD -> true;
            default -> FORMER.values().stream().anyMatch(names -> names.contains(plain));
        };
    }

    private static String withoutFile(String name) {
        return name.endsWith(FILE) && !name.equals(BitnamiTls.TRUST_STORE)
                ? name.substring(0, name.length() - FILE.length())
                : name;
    }

    /** Adds the keys that the variables stand for. Returns the users that a new cluster gets. */
    static List<NodeSettings.NewUser> apply(Map<String, String> variables, NodeKeys keys) {
        BitnamiVariables bitnami = new BitnamiVariables(variables, keys);
        bitnami.checkSettingsFile();
        ListenerReader listeners =
                new ListenerReader(BrokerConfigs.of(keys.values()).values(), keys.values());
        new BitnamiTls(bitnami, keys, listeners).apply();
        return new BitnamiLogins(bitnami, keys, listeners).apply();
    }

    private void checkSettingsFile() {
        Optional<Path> file =
                text(FOLDER).map(folder -> Path.of(folder, "server.properties")).filter(Files::exists);
        if (file.isPresent()
                && keys.places().values().stream().noneMatch(place -> place.startsWith(file.get() + ","))) {
            throw new SettingsException("the settings in this folder are not read; set OTTLA_CONFIG=" + file.get())
                    .at(FOLDER);
        }
    }

    /** False if all variables have names that people also choose for secrets of their own, with other images. */
    boolean areSurelyBitnamis() {
        return variables.keySet().stream()
                .anyMatch(name -> Stream.of(
                                "KAFKA_CFG_",
                                BitnamiTls.PREFIX,
                                BitnamiLogins.CLIENT_USERS,
                                BitnamiLogins.CLIENT_PASSWORDS,
                                FOLDER)
                        .anyMatch(name::startsWith));
    }

    /** The names of the variables of one kind that are set, without {@code _FILE}. */
    List<String> given(Predicate<String> kind) {
        return variables.keySet().stream()
                .filter(kind)
                .map(BitnamiVariables::withoutFile)
                .distinct()
                .sorted()
                .toList();
    }

    Optional<ValueSource> source(String name) {
        if (variables.containsKey(name + FILE)) {
            return Optional.of(ValueSource.ofFileVariable(name + FILE, variables.get(name + FILE)));
        }
        String value = variables.get(name);
        if (value == null) {
            return FORMER.getOrDefault(name, List.of()).stream()
                    .flatMap(former -> source(former).stream())
                    .findFirst();
        }
        if (value.contains("${") && keys.has(ConfigProviders.KEY)) {
            throw new SettingsException(
                            "config providers replace nothing in this variable; name a file with its value by " + name
                                    + FILE)
                    .at(name);
        }
        return Optional.of(new ValueSource(Optional.empty(), value::strip));
    }

    /** The value of a variable, without quotes around it. */
    Optional<String> text(String name) {
        return source(name).map(source -> SettingValue.unquoted(source.read()));
    }

    /** The value of a variable, spelt as in {@code allowed}. */
    Optional<String> oneOf(String name, List<String> allowed) {
        return text(name)
                .map(value -> allowed.stream()
                        .filter(value::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(
                                () -> SettingsException.wrong(name, value, "one of " + String.join(", ", allowed))));
    }

    /** The place for a file that users mount. */
    Path place(String file) {
        return Path.of(text(FOLDER).orElse("/bitnami/kafka/config"), file);
    }

    /** Finds a file at its {@link #place}, or among the image's own settings. */
    Optional<Path> find(String file) {
        return Stream.of(place(file), Path.of("/opt/bitnami/kafka/config", file))
                .filter(Files::exists)
                .findFirst();
    }

    void warnWithoutEffect(List<String> names, String why) {
        if (!names.isEmpty()) {
            keys.warnings().add("variables that have no effect, since " + why + ": " + String.join(", ", names));
        }
    }
}
