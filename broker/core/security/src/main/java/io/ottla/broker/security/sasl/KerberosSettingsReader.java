package io.ottla.broker.security.sasl;

import io.ottla.broker.security.kerberos.KerberosService;
import io.ottla.broker.security.kerberos.KerberosTickets;
import io.ottla.broker.security.kerberos.ShortNames;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the Kerberos settings of one listener. This node's principal and key tab are options of the listener's JAAS
 * login module.
 */
final class KerberosSettingsReader {
    private static final String SERVICE = "sasl.kerberos.service.name";
    private static final String RULES = "sasl.kerberos.principal.to.local.rules";

    /** The login module's option for the name of the service. It counts if {@link #SERVICE} is not set. */
    private static final String SERVICE_OPTION = "serviceName";

    private final SaslSettingsReader sasl;
    private final MechanismModules modules;
    private final Map<String, String> options;

    KerberosSettingsReader(SaslSettingsReader sasl) {
        this.sasl = sasl;
        this.modules = sasl.modules(SaslMechanism.GSSAPI);
        this.options = modules.joined().options();
    }

    /** Reads the service that clients log in to. */
    KerberosService service() {
        return read("nobody could log in by GSSAPI", "sasl.enabled.mechanisms");
    }

    /**
     * Reads this node's login at other nodes.
     *
     * @param mechanismKey the setting that names the mechanism, such as {@code sasl.mechanism.inter.broker.protocol}
     */
    ClientLogin ownLogin(String mechanismKey) {
        Optional<String> service =
                Optional.ofNullable((String) sasl.value(SERVICE)).or(() -> modules.optionOfAny(SERVICE_OPTION));
        KerberosTickets tickets;
        if (sasl.isOfCommand() && "true".equalsIgnoreCase(options.get("useTicketCache"))) {
            tickets = new KerberosTickets(
                    options,
                    service.orElseThrow(() -> new WrongKeyException(
                            SERVICE, "set " + SERVICE + " to the name of the brokers' service, such as kafka")));
        } else {
            KerberosService own = read("this node could not log in to others by GSSAPI", mechanismKey);
            tickets = own.tickets(service.orElse(own.name()));
        }
        checkRuntime(ModuleLayer.boot(), "jdk.security.auth");
        return new GssapiLogin(tickets, "");
    }

    /**
     * @param problem the consequence of missing or wrong settings, for the error message
     * @param mechanismKey the setting that names the mechanism. Its default is GSSAPI
     */
    private KerberosService read(String problem, String mechanismKey) {
        if (options.isEmpty()) {
            String gap = modules.gap();
            throw new WrongKeyException(
                    "",
                    problem + (gap.isEmpty() ? ", which is the default of " + mechanismKey : gap)
                            + ": name another mechanism in " + mechanismKey + ", or set "
                            + sasl.jaasKey(SaslMechanism.GSSAPI) + " to " + SaslMechanism.GSSAPI.moduleClass()
                            + " required useKeyTab=true storeKey=true keyTab=\"FILE\" principal=\"kafka/HOST@REALM\";");
        }
        if (!"true".equalsIgnoreCase(options.get("useKeyTab"))) {
            throw lacks("useKeyTab=true", problem);
        }
        String principal = option("principal", "kafka/HOST@REALM", problem);
        String file = option("keyTab", "FILE", problem);
        checkRuntime(ModuleLayer.boot(), "jdk.security.jgss");
        // Java takes the name also as Kerberos' own tools write it.
        File keyTab = new File(file.replaceFirst("(?i)^file:", ""));
        if (!keyTab.isFile() || !keyTab.canRead()) {
            throw new WrongKeyException(
                    sasl.jaasKey(SaslMechanism.GSSAPI),
                    "the key tab " + keyTab.getAbsolutePath() + " for logins by GSSAPI "
                            + (keyTab.exists() ? "cannot be read" : "is missing"));
        }
        try {
            return new KerberosService(principal, keyTab, names());
        } catch (IllegalArgumentException e) {
            throw new WrongKeyException("", problem + ": " + e.getMessage());
        }
    }

    private String option(String name, String example, String problem) {
        String value = options.get(name);
        if (value == null || value.isBlank()) {
            throw lacks(name + "=\"" + example + "\"", problem);
        }
        return value;
    }

    private WrongKeyException lacks(String option, String problem) {
        return new WrongKeyException(
                sasl.jaasKey(SaslMechanism.GSSAPI),
                problem + ": the login module " + SaslMechanism.GSSAPI.moduleClass() + " lacks the option " + option);
    }

    /** Refuses a Java runtime that was made without a module for Kerberos. */
    static void checkRuntime(ModuleLayer runtime, String module) {
        if (runtime.findModule(module).isEmpty()) {
            throw new WrongKeyException(
                    "", "logins by GSSAPI need the module " + module + ", which this Java runtime lacks");
        }
    }

    private ShortNames names() {
        List<String> rules =
                ((List<?>) sasl.value(RULES)).stream().map(Object::toString).toList();
        try {
            return new ShortNames(rules, KerberosService.defaultRealm());
        } catch (IllegalArgumentException e) {
            throw sasl.wrongValue(
                    RULES, e.getMessage(), "DEFAULT, and rules such as RULE:[1:$1@$0](.*@EXAMPLE.COM)s/@.*//");
        }
    }
}
