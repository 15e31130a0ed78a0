package io.ottla.broker.api.web.secure;

import io.ottla.broker.security.jaas.Credentials;
import io.ottla.broker.security.sasl.PasswordLogin;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.broker.security.sasl.SaslSettings;
import io.ottla.broker.text.LogText;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.image.SecurityImage;
import io.ottla.controller.image.SecurityImage.ScramUser;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Chooses the mechanisms by which an HTTP server logs in as a user. A listener may know some of its users by PLAIN, and
 * others by SCRAM. A login by each mechanism would count as a failure for all but one of them.
 */
final class PasswordLogins {
    /** The strongest first. */
    private static final List<SaslMechanism> MECHANISMS =
            List.of(SaslMechanism.SCRAM_SHA_512, SaslMechanism.SCRAM_SHA_256, SaslMechanism.PLAIN);

    private final SaslSettings settings;
    private final Supplier<SecurityImage> users;

    /**
     * @param settings of the listener. It has a mechanism with passwords
     * @param users returns the cluster's current users of SCRAM
     */
    PasswordLogins(SaslSettings settings, Supplier<SecurityImage> users) {
        this.settings = settings;
        this.users = users;
    }

    /**
     * Returns the logins to try, in this order. An unknown user gets one, too. So the broker refuses it with the usual
     * delay, and counts it.
     */
    List<PasswordLogin> of(Credentials user) {
        List<SaslMechanism> offered =
                MECHANISMS.stream().filter(settings.mechanisms()::contains).toList();
        if (offered.getFirst().scram().isPresent() && users.get().tokens().containsKey(user.user())) {
            // HTTP Basic cannot say that a name is the id of a delegation token. Such ids are random.
            return List.of(new PasswordLogin(offered.getFirst(), user, true));
        }
        List<PasswordLogin> possible = offered.stream()
                .map(mechanism -> new PasswordLogin(mechanism, user))
                .toList();
        List<PasswordLogin> promising =
                possible.stream().filter(login -> isKnown(login, user)).toList();
        return promising.isEmpty() ? possible.subList(0, 1) : promising;
    }

    /**
     * Tells an operator why a login would be refused. The user has chosen no mechanism, so the words name none. Empty if
     * the mechanism knows better, as a plug-in does. An unknown name stays out, since it may be a password.
     */
    Optional<String> causeOfRefusal(Credentials user) {
        List<PasswordLogin> logins = of(user);
        if (logins.stream().anyMatch(login -> settings.hosted().contains(login.mechanism()))) {
            return Optional.empty();
        }
        String place = "at the console or another HTTP port, ";
        if (isKnown(logins.getFirst(), user)) {
            return Optional.of(place + "the password of " + LogText.quoted(user.user()) + " is wrong");
        }
        return storedFor(user.user()).isEmpty() ? Optional.of(place + "no user has this name") : Optional.empty();
    }

    /** Returns the stored passwords of this name, and the delegation token with this id. */
    List<?> storedFor(String name) {
        SecurityImage now = users.get();
        return Stream.concat(
                        Stream.of(ScramMechanism.values())
                                .map(each -> now.scram().get(new ScramUser(each.type(), name))),
                        Stream.of(now.tokens().get(name)))
                .filter(Objects::nonNull)
                .toList();
    }

    private boolean isKnown(PasswordLogin login, Credentials user) {
        if (settings.hosted().contains(login.mechanism())) {
            // Only the plug-in knows its users.
            return true;
        }
        return login.mechanism() == SaslMechanism.PLAIN
                ? settings.plainUsers().containsKey(user.user())
                : login.isKnownTo(users.get());
    }
}
