package io.ottla.broker.config;

import io.ottla.broker.config.NodeSettings.NewUser;
import io.ottla.broker.security.jaas.Credentials;
import io.ottla.broker.security.sasl.SaslMechanism;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns Bitnami's variables for logins into JAAS keys, and into the SCRAM users of a new cluster. That image has a
 * default password. Ottla has none, since everybody knows it.
 */
record BitnamiLogins(BitnamiVariables variables, NodeKeys keys, ListenerReader listeners) {
    static final String CLIENT_USERS = "KAFKA_CLIENT_USERS";
    static final String CLIENT_PASSWORDS = "KAFKA_CLIENT_PASSWORDS";
    static final String BROKER_USER = "KAFKA_INTER_BROKER_USER";
    static final String BROKER_PASSWORD = "KAFKA_INTER_BROKER_PASSWORD";
    static final String CONTROLLER_USER = "KAFKA_CONTROLLER_USER";
    static final String CONTROLLER_PASSWORD = "KAFKA_CONTROLLER_PASSWORD";

    private static final String MECHANISMS = "sasl.enabled.mechanisms";
    private static final String LOGIN_FILE = "java.security.auth.login.config";

    /** The variables and the key for the login of nodes at one kind of listener. */
    private record NodeLogin(String user, String defaultUser, String password, String mechanismKey) {}

    private static final NodeLogin AT_BROKERS =
            new NodeLogin(BROKER_USER, "user", BROKER_PASSWORD, SecurityReader.AT_BROKERS);
    private static final NodeLogin AT_CONTROLLERS =
            new NodeLogin(CONTROLLER_USER, "controller_user", CONTROLLER_PASSWORD, SecurityReader.AT_CONTROLLERS);

    /** Adds the keys, and returns the SCRAM users. */
    List<NewUser> apply() {
        List<String> given = variables.given(BitnamiVariables::isOfLogins);
        List<String> withLogins =
                listeners.inUse().keySet().stream().filter(listeners::hasLogins).toList();
        // A controller stores the users for the listeners of brokers, even if its own listener has no logins.
        if (withLogins.isEmpty() && keys.get("process.roles").contains("broker")) {
            variables.warnWithoutEffect(given, "no listener has the protocol SASL_SSL or SASL_PLAINTEXT");
            return List.of();
        }
        if (!variables.areSurelyBitnamis()
                && (System.getProperty(LOGIN_FILE) != null || keys.hasEnding(".sasl.jaas.config"))) {
            variables.warnWithoutEffect(given, "the logins are in JAAS keys or in a login file");
            return List.of();
        }
        boolean hasLoginFile = !withLogins.isEmpty() && hasLoginFile();
        if (given.isEmpty()) {
            return List.of();
        }
        keys.offer(MECHANISMS, "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
        List<Credentials> clients = clients();
        Set<SaslMechanism> ofClients = new TreeSet<>(mechanisms(MECHANISMS));
        for (String listener : withLogins) {
            if (!listeners.isOfControllers(listener)) {
                ofClients.addAll(mechanismsOf(listener));
            } else if (keys.has(AT_CONTROLLERS.mechanismKey())) {
                keys.offer(ListenerKey.prefix(listener) + MECHANISMS, keys.get(AT_CONTROLLERS.mechanismKey()));
            }
            if (!hasLoginFile) {
                addModules(listener, clients);
            }
        }
        List<NewUser> users = new ArrayList<>(scramUsers(ofClients, clients));
        for (NodeLogin login : List.of(AT_BROKERS, AT_CONTROLLERS)) {
            users.addAll(scramUsers(
                    mechanisms(login.mechanismKey()),
                    credentials(login).stream().toList()));
        }
        return List.copyOf(users);
    }

    /** A mounted login file takes the place of the JAAS keys. */
    private boolean hasLoginFile() {
        Optional<Path> file = variables.find("kafka_jaas.conf");
        if (file.isPresent() && System.getProperty(LOGIN_FILE) == null) {
            throw new SettingsException("the login file " + file.get()
                    + " is not read unless you name it: set KAFKA_OPTS=-D" + LOGIN_FILE + "=" + file.get());
        }
        return file.isPresent();
    }

    private List<Credentials> clients() {
        List<String> passwords = list(CLIENT_PASSWORDS);
        List<String> named = list(CLIENT_USERS);
        List<String> users = named.isEmpty() && !passwords.isEmpty() ? List.of("user") : named;
        if (users.size() != passwords.size()) {
            throw new SettingsException(CLIENT_PASSWORDS + " must have one password for each of " + CLIENT_USERS
                    + ", but has " + passwords.size() + " for " + users.size()
                    + "; commas, semicolons and blanks separate them");
        }
        return IntStream.range(0, users.size())
                .mapToObj(i -> new Credentials(users.get(i), passwords.get(i)))
                .toList();
    }

    private List<String> list(String variable) {
        return Stream.of(variables.text(variable).orElse("").split("[,;\\s]+"))
                .map(SettingValue::unquoted)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    private Optional<Credentials> credentials(NodeLogin login) {
        return variables
                .text(login.password())
                .filter(password -> !password.isEmpty())
                .map(password -> new Credentials(variables.text(login.user()).orElse(login.defaultUser()), password));
    }

    private void addModules(String listener, List<Credentials> clients) {
        boolean isOfControllers = listeners.isOfControllers(listener);
        Optional<Credentials> own = Optional.empty();
        if (isOfControllers || listener.equals(listeners.interBroker())) {
            own = ownLogin(listener, isOfControllers ? AT_CONTROLLERS : AT_BROKERS);
        }
        Map<String, String> ofNode = new LinkedHashMap<>();
        own.ifPresent(login -> {
            ofNode.put("username", login.user());
            ofNode.put("password", login.password());
        });
        Map<String, String> ofPlain = new LinkedHashMap<>(ofNode);
        Stream.concat(isOfControllers ? Stream.empty() : clients.stream(), own.stream())
                .forEach(user -> ofPlain.put("user_" + user.user(), user.password()));
        for (SaslMechanism mechanism : mechanismsOf(listener)) {
            Map<String, String> options = mechanism == SaslMechanism.PLAIN ? ofPlain : ofNode;
            // SCRAM needs no options. Its module keeps the listener from reading a login file, which may be missing.
            if (!options.isEmpty() || mechanism != SaslMechanism.PLAIN) {
                keys.offer(jaasKey(listener, mechanism), module(mechanism, options));
            }
        }
    }

    private Optional<Credentials> ownLogin(String listener, NodeLogin login) {
        Optional<Credentials> own = credentials(login);
        boolean isNeeded = keys.nameControllers()
                && mechanisms(login.mechanismKey()).stream()
                        .anyMatch(mechanism -> !keys.has(jaasKey(listener, mechanism)));
        if (own.isEmpty() && isNeeded) {
            throw new SettingsException("nodes need a login for listener " + listener
                    + ", and Ottla has no default password: set " + login.user() + " and " + login.password());
        }
        return own;
    }

    private static String jaasKey(String listener, SaslMechanism mechanism) {
        return ListenerKey.prefix(listener) + mechanism.keyName() + ".sasl.jaas.config";
    }

    private static String module(SaslMechanism mechanism, Map<String, String> options) {
        return options.entrySet().stream()
                .map(option -> quoted(option.getKey()) + "=" + quoted(option.getValue()))
                .collect(Collectors.joining(" ", mechanism.moduleClass() + " required ", ";"));
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private List<SaslMechanism> mechanismsOf(String listener) {
        String own = ListenerKey.prefix(listener) + MECHANISMS;
        return mechanisms(keys.has(own) ? own : MECHANISMS);
    }

    /** The mechanisms with passwords in the value of a key. */
    private List<SaslMechanism> mechanisms(String key) {
        return Stream.of(keys.get(key).split(","))
                .flatMap(name -> SaslMechanism.named(name.strip()).stream())
                .filter(SaslMechanism::hasPasswords)
                .toList();
    }

    private static List<NewUser> scramUsers(Collection<SaslMechanism> mechanisms, List<Credentials> users) {
        return mechanisms.stream()
                .flatMap(mechanism -> mechanism.scram().stream())
                .flatMap(scram -> users.stream().map(user -> new NewUser(scram, user)))
                .toList();
    }
}
