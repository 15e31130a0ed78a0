package io.ottla.broker.security.sasl;

import io.ottla.broker.security.hardening.HardeningProperty;
import io.ottla.broker.security.jaas.Credentials;
import io.ottla.broker.security.jaas.JaasText;
import io.ottla.broker.security.jaas.LoginModule;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The login modules that hold for one mechanism at one listener: the one in the settings, or else a whole section of
 * the login file. Finds their options as Kafka does.
 *
 * @param place the key or the file with the modules, for messages
 * @param gap a clause for messages that names the section that the login file lacks; usually empty
 */
record MechanismModules(SaslMechanism mechanism, List<LoginModule> modules, String place, String gap) {
    /** The modules of these packages have no checks that Ottla lacks. Any other module could replace a mechanism. */
    private static final List<String> KNOWN =
            List.of("org.apache.kafka.common.security.", "com.sun.security.auth.module.", "org.apache.zookeeper.");

    static MechanismModules ofKey(SaslMechanism mechanism, String key, String text) {
        try {
            LoginModule module = JaasText.module(text);
            checkAllowed(module, key, key);
            // A login takes only a name and a password from its module, so PLAIN and SCRAM accept each other's.
            boolean fits = mechanism.hasPasswords()
                    ? hasPassword(module)
                    : module.className().equals(mechanism.moduleClass());
            if (!fits) {
                throw WrongKeyException.ofSecret(key, "a text that begins with " + mechanism.moduleClass());
            }
            return new MechanismModules(mechanism, List.of(module), key, "");
        } catch (JaasText.InvalidJaasException e) {
            throw WrongKeyException.ofSecret(key, "a login module with its options; " + e.getMessage());
        }
    }

    static MechanismModules ofFile(SaslMechanism mechanism, LoginFile file) {
        String place = "the login file " + file.path();
        for (LoginModule module : file.modules()) {
            checkAllowed(module, "", place);
            if (KNOWN.stream().noneMatch(module.className()::startsWith)) {
                throw new WrongKeyException(
                        "",
                        place + " has the module " + module.className()
                                + ", which cannot be loaded, so its checks would be missing: remove it, or use "
                                + mechanism.moduleClass());
            }
        }
        return new MechanismModules(mechanism, file.modules(), place, file.gap());
    }

    private static void checkAllowed(LoginModule module, String key, String place) {
        HardeningProperty.forbiddingLoginModule(module.className()).ifPresent(property -> {
            // A text that lacks its class may begin with a secret.
            boolean isClass = KNOWN.stream().anyMatch(module.className()::startsWith);
            throw new WrongKeyException(
                    key,
                    place + " has " + (isClass ? "the login module " + module.className() : "a login module")
                            + ", which the system property " + property.propertyName() + " forbids");
        });
    }

    /** All modules with the mechanism's own class, as one. It has no options if there is no such module. */
    LoginModule joined() {
        return joined(module -> module.className().equals(mechanism.moduleClass()));
    }

    /** The first value of an option in a module of any class. */
    Optional<String> optionOfAny(String name) {
        return Optional.ofNullable(joined(module -> true).options().get(name));
    }

    /**
     * This node's name and password. As in Kafka, the modules of PLAIN and SCRAM serve both mechanisms. If they differ,
     * Kafka takes any name and any password; here the mechanism's own module prevails.
     */
    Optional<Credentials> own() {
        return joined().own().or(() -> joined(MechanismModules::hasPassword).own());
    }

    /** Tells if the name and password are those of a delegation token. */
    boolean hasDelegationToken() {
        return mechanism.scram().isPresent()
                && Boolean.parseBoolean(joined().options().get("tokenauth"));
    }

    WrongKeyException wrongOption(String name, String why) {
        return new WrongKeyException("", "the option " + name + " in " + place + " cannot be used: " + why);
    }

    private LoginModule joined(Predicate<LoginModule> counts) {
        return LoginModule.joined(
                mechanism.moduleClass(), modules.stream().filter(counts).toList());
    }

    private static boolean hasPassword(LoginModule module) {
        return Stream.of(SaslMechanism.values())
                .anyMatch(each -> each.hasPasswords() && each.moduleClass().equals(module.className()));
    }
}
