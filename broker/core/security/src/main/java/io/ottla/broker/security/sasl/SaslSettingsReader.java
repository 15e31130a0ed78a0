package io.ottla.broker.security.sasl;

import io.ottla.broker.security.jaas.Credentials;
import io.ottla.broker.security.oauth.IssuerTls;
import io.ottla.broker.security.oauth.TokenSettings;
import io.ottla.broker.security.oauth.TokenSource;
import io.ottla.controller.access.AccessKeys;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.DelegationTokenKeys;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.configdef.OttlaConfigKeys;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the login settings of one listener. {@link #settings} is for the logins of clients. {@link #ownLogin} is for
 * this node's connections to other nodes. A key with the prefix {@code listener.name.<listener>.} prevails over the
 * same key without the prefix. Messages never show the value of a JAAS configuration.
 */
public final class SaslSettingsReader {
    /** Whether a connection ends when its password of SCRAM is deleted or replaced. */
    public static final String SCRAM_DISCONNECT = OttlaConfigKeys.SCRAM_DISCONNECT;

    /** The claim of OAuth tokens that has the user's groups. */
    public static final String GROUPS_CLAIM = "ottla.oauthbearer.groups.claim.name";

    private static final String MECHANISMS = "sasl.enabled.mechanisms";
    private static final String JAAS = "sasl.jaas.config";
    static final String MAX_SESSION = "connections.max.reauth.ms";

    /** In Kafka, this key names the class that checks tokens. The listener's prefix is left out here. */
    private static final String TOKEN_CHECK = "oauthbearer.sasl.server.callback.handler.class";

    private final String prefix;
    private final Map<String, String> given;
    private final String loginSection;
    private final IssuerTls.Reader tls;
    private final LoginClasses classes;

    /**
     * @param listener the name of the listener
     * @param given the keys that were set explicitly
     */
    public SaslSettingsReader(String listener, Map<String, String> given, IssuerTls.Reader tls) {
        this(listener, LoginFile.sectionOf(listener), given, tls);
    }

    private SaslSettingsReader(String listener, String loginSection, Map<String, String> given, IssuerTls.Reader tls) {
        this.loginSection = loginSection;
        this.prefix = "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
        this.given = given;
        this.tls = tls;
        this.classes = new LoginClasses(listener, given);
        LoginRefusals.check(prefix, classes);
    }

    /** Returns a reader that takes the login file's section for clients. */
    public static SaslSettingsReader ofCommand(String listener, Map<String, String> given, IssuerTls.Reader tls) {
        return new SaslSettingsReader(listener, LoginFile.CLIENT_SECTION, given, tls);
    }

    /** Reads the logins of clients. */
    public SaslSettings settings() {
        List<SaslMechanism> mechanisms = mechanisms();
        Map<Boolean, List<SaslMechanism>> byHosting = mechanisms.stream()
                .collect(Collectors.partitioningBy(each -> classes.server(each).isPresent()));
        List<SaslMechanism> own = byHosting.get(false);
        // SCRAM needs no options, but its modules must be known too.
        own.forEach(this::modules);
        String tokenCheck = given.getOrDefault(prefix + TOKEN_CHECK, "").strip();
        if (tokenCheck.isEmpty() && byHosting.get(true).contains(SaslMechanism.OAUTHBEARER)) {
            // Ottla chooses the handler here, so it must refuse the rules that this handler would ignore.
            TokenSettings unused = new OauthSettingsReader(this).read(tokenCheck);
        }
        if (mechanisms.contains(SaslMechanism.OAUTHBEARER) && groupsClaim().isPresent()) {
            refusePluginsBesideGroups();
        }
        return new SaslSettings(
                mechanisms,
                own.contains(SaslMechanism.PLAIN) ? plainUsers() : Map.of(),
                own.contains(SaslMechanism.OAUTHBEARER)
                        ? Optional.of(new OauthSettingsReader(this).read(tokenCheck))
                        : Optional.empty(),
                mechanisms.contains(SaslMechanism.GSSAPI)
                        ? Optional.of(new KerberosSettingsReader(this).service())
                        : Optional.empty(),
                DelegationTokenKeys.key(BrokerConfigs.of(given)),
                (Integer) value("sasl.server.max.receive.size"),
                maxSessionMs(mechanisms),
                (Integer) value("connection.failed.authentication.delay.ms"),
                Set.copyOf(byHosting.get(true)));
    }

    /** Reads {@value #GROUPS_CLAIM}. An empty value turns the groups of one listener off. */
    Optional<String> groupsClaim() {
        return Optional.ofNullable(given.get(keyOf(GROUPS_CLAIM)))
                .map(String::strip)
                .filter(name -> !name.isEmpty());
    }

    /** A plug-in knows nothing of the groups, and so would ignore an ACL that denies a group something. */
    private void refusePluginsBesideGroups() {
        boolean hasOtherAuthorizer = AccessKeys.policy(given).isPresent()
                && AccessKeys.standardPolicy(given).isEmpty();
        Optional<String> plugin =
                hasOtherAuthorizer ? Optional.of("authorizer.class.name") : classes.server(SaslMechanism.OAUTHBEARER);
        if (plugin.isPresent()) {
            throw new WrongKeyException(
                    keyOf(GROUPS_CLAIM),
                    keyOf(GROUPS_CLAIM) + " would have no effect, since " + plugin.get()
                            + " names a plug-in, which knows nothing of these groups; remove one of the two keys");
        }
    }

    /** Reads {@value #SCRAM_DISCONNECT}. */
    public boolean disconnects() {
        return isTrue(SCRAM_DISCONNECT);
    }

    /**
     * How long a client may go on before it has to log in again, for each mechanism. A key for one mechanism, such as
     * {@code listener.name.x.plain.connections.max.reauth.ms}, counts first.
     */
    private Map<SaslMechanism, Long> maxSessionMs(List<SaslMechanism> mechanisms) {
        Map<SaslMechanism, Long> limits = new EnumMap<>(SaslMechanism.class);
        for (SaslMechanism mechanism : mechanisms) {
            String own = prefix + mechanism.keyName() + "." + MAX_SESSION;
            limits.put(mechanism, (Long) (given.containsKey(own) ? value(MAX_SESSION, own) : value(MAX_SESSION)));
        }
        return limits;
    }

    /**
     * Reads the login of this node at the same listener of other nodes.
     *
     * @param key the key that names the mechanism, such as {@code sasl.mechanism.inter.broker.protocol}
     * @param plugins makes the login if foreign classes give its credentials
     */
    public ClientLogin ownLogin(String key, HostedLogins plugins) {
        String name = (String) value(key);
        SaslMechanism mechanism = SaslMechanism.named(name)
                .orElseThrow(() -> WrongKeyException.of(key, name, names(Stream.of(SaslMechanism.values()))));
        if (!classes.of(mechanism).isEmpty()) {
            return plugins.of(classes, mechanism, classes.of(mechanism));
        }
        if (mechanism == SaslMechanism.GSSAPI) {
            return new KerberosSettingsReader(this).ownLogin(key);
        }
        if (mechanism == SaslMechanism.OAUTHBEARER) {
            OwnOauthSettingsReader oauth = new OwnOauthSettingsReader(this);
            return isOfCommand() && oauth.needsKafkasClasses()
                    ? plugins.of(classes, mechanism, List.of(key))
                    : new TokenLogin(TokenSource.of(oauth.read()));
        }
        MechanismModules modules = modules(mechanism);
        if (modules.hasDelegationToken() && !isOfCommand()) {
            throw modules.wrongOption(
                    "tokenauth", "a node cannot log in by a delegation token; give it a user of SCRAM");
        }
        Credentials own = modules.own()
                .orElseThrow(() -> new WrongKeyException(
                        "",
                        "there is no name and password for the connections to the cluster's nodes" + modules.gap()
                                + ": set "
                                + jaasKey(mechanism) + " to " + mechanism.moduleClass()
                                + " required username=\"...\" password=\"...\";"));
        return new PasswordLogin(mechanism, own, modules.hasDelegationToken());
    }

    /** A command is a client, and may log in by all that Kafka's clients may. */
    boolean isOfCommand() {
        return loginSection.equals(LoginFile.CLIENT_SECTION);
    }

    /** The mechanisms by which clients may log in. */
    public List<SaslMechanism> mechanisms() {
        String key = given.containsKey(prefix + MECHANISMS) ? prefix + MECHANISMS : MECHANISMS;
        List<SaslMechanism> mechanisms = new ArrayList<>();
        List<?> names = (List<?>) value(MECHANISMS);
        for (Object name : names) {
            mechanisms.add(SaslMechanism.named(name.toString())
                    .orElseThrow(() ->
                            WrongKeyException.of(key, name, "a list of " + names(Stream.of(SaslMechanism.values())))));
        }
        if (mechanisms.isEmpty()) {
            throw WrongKeyException.of(key, "", "at least one of " + names(Stream.of(SaslMechanism.values())));
        }
        return mechanisms;
    }

    private static String names(Stream<SaslMechanism> mechanisms) {
        return mechanisms.map(SaslMechanism::saslName).collect(Collectors.joining(", "));
    }

    private Map<String, String> plainUsers() {
        MechanismModules modules = modules(SaslMechanism.PLAIN);
        Map<String, String> users = modules.joined().users();
        if (users.isEmpty()) {
            throw new WrongKeyException(
                    "",
                    "nobody could log in by PLAIN" + modules.gap() + ": set " + jaasKey(SaslMechanism.PLAIN) + " to "
                            + SaslMechanism.PLAIN.moduleClass() + " required user_NAME=\"PASSWORD\";");
        }
        return users;
    }

    String jaasKey(SaslMechanism mechanism) {
        return prefix + mechanism.keyName() + "." + JAAS;
    }

    /** Returns the login module of the settings. Only without one is the login file read. */
    MechanismModules modules(SaslMechanism mechanism) {
        String key = jaasKey(mechanism);
        return given.getOrDefault(key, "").isBlank()
                ? MechanismModules.ofFile(mechanism, LoginFile.ofThisProcess(loginSection))
                : MechanismModules.ofKey(mechanism, key, given.get(key));
    }

    /** The TLS for an address of the issuer of tokens. As in Kafka, it comes from the options of the login module. */
    public IssuerTls issuerTls(URI address) {
        MechanismModules modules = modules(SaslMechanism.OAUTHBEARER);
        Map<String, String> options = new LinkedHashMap<>(modules.joined().options());
        options.keySet().removeIf(option -> !option.startsWith("ssl."));
        try {
            return options.isEmpty() || !address.getScheme().equals("https") ? IssuerTls.OF_JAVA : tls.read(options);
        } catch (IOException e) {
            throw modules.wrongOption("ssl.*", e.getMessage());
        }
    }

    /** Reads a switch that Kafka does not define for brokers. It is off by default. */
    boolean isTrue(String name) {
        String text = given.getOrDefault(keyOf(name), "false").strip();
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw wrongValue(name, text, "true or false");
        }
        return Boolean.parseBoolean(text);
    }

    /** The typed value of a key. The listener's own key prevails. */
    Object value(String name) {
        return value(name, keyOf(name));
    }

    /** The full key that sets a value. For tokens, the key with the mechanism's name counts first. */
    String keyOf(String name) {
        String ofMechanism = prefix + SaslMechanism.OAUTHBEARER.keyName() + "." + name;
        boolean isForTokens = name.startsWith("sasl.oauthbearer.") || name.startsWith("sasl.login.");
        if (isForTokens && given.containsKey(ofMechanism)) {
            return ofMechanism;
        }
        return given.containsKey(prefix + name) ? prefix + name : name;
    }

    /**
     * @param name the key without a prefix. It determines the type and the default
     * @param key the same key as it was set, with its prefix if it has one
     */
    private Object value(String name, String key) {
        ConfigKey definition = ConfigDefinitions.broker().get(name);
        String text = given.get(key);
        if (text == null) {
            return definition.defaultValue();
        }
        try {
            return definition.parse(text);
        } catch (InvalidConfigException e) {
            throw new WrongKeyException(key, e.getMessage());
        }
    }

    /** The error for a wrong value. It names the key as it was set, with its prefix. */
    WrongKeyException wrongValue(String name, Object value, String allowed) {
        return WrongKeyException.of(keyOf(name), value, allowed);
    }
}
