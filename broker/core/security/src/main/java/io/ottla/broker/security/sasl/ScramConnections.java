package io.ottla.broker.security.sasl;

import io.ottla.broker.net.Attachments;
import io.ottla.broker.text.LogText;
import io.ottla.controller.image.SecurityImage;
import io.ottla.controller.image.SecurityImage.ScramCredential;
import io.ottla.controller.image.SecurityImage.ScramUser;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of one listener, by the stored password that each has logged in with. Ends a connection when the
 * cluster no longer has that password or delegation token. All I/O loops add connections, and the controller's thread calls {@link #follow}.
 *
 * <p>A change of passwords costs one lookup for each connected user, and touches only the connections that end. Requests
 * cost nothing.
 */
final class ScramConnections {
    private static final Logger LOG = LoggerFactory.getLogger(ScramConnections.class);

    private final String listener;
    private final Optional<String> userOfNodes;
    private final Supplier<SecurityImage> security;

    /** The actions that end the connections. No set is empty. */
    private final Map<StoredPassword, Set<Runnable>> byPassword = new ConcurrentHashMap<>();

    /** The users at the last call of {@link #follow}. */
    private SecurityImage followed = SecurityImage.EMPTY;

    /**
     * A password with another salt counts as another password, since a broker cannot compare the two.
     *
     * @param isToken whether the user's name is the id of a delegation token
     */
    record StoredPassword(ScramUser user, ScramCredential credential, boolean isToken) {
        boolean isIn(SecurityImage image) {
            return isToken
                    ? image.tokens().containsKey(user.name())
                    : credential.equals(image.scram().get(user));
        }
    }

    /**
     * @param userOfNodes the user as whom nodes log in here. Its connections stay, since a node reads its own password
     *     only at its start, and could not come back
     * @param security returns the current users. It has each change before {@link #follow} gets it
     */
    ScramConnections(String listener, Optional<String> userOfNodes, Supplier<SecurityImage> security) {
        this.listener = listener;
        this.userOfNodes = userOfNodes;
        this.security = security;
    }

    /**
     * Keeps a connection until it closes. Ends it at once if the password has changed during its login.
     *
     * @param end ends the connection. It may be called twice, and on any thread
     */
    void add(StoredPassword password, Attachments connection, Runnable end) {
        if (userOfNodes.equals(Optional.of(password.user().name()))) {
            return;
        }
        byPassword.compute(password, (same, known) -> {
            Set<Runnable> ends = known == null ? ConcurrentHashMap.newKeySet() : known;
            ends.add(end);
            return ends;
        });
        connection.whenClosed(() -> byPassword.computeIfPresent(password, (same, ends) -> {
            ends.remove(end);
            return ends.isEmpty() ? null : ends;
        }));
        // This check comes last. So either it sees a concurrent change, or that change sees the connection.
        if (!password.isIn(security.get())) {
            end.run();
        }
    }

    /** Ends the connections whose passwords are missing from {@code image}. */
    @SuppressWarnings("ReferenceEquality") // Images share each map until it changes.
    void follow(SecurityImage image) {
        if (image.scram() == followed.scram() && image.tokens() == followed.tokens()) {
            return;
        }
        followed = image;
        byPassword.keySet().stream().filter(password -> !password.isIn(image)).forEach(this::endAll);
    }

    private void endAll(StoredPassword password) {
        Set<Runnable> ends = byPassword.remove(password);
        if (ends != null) {
            LOG.info(
                    "Closing the connections of {} at listener {}, {} in all: {}",
                    LogText.quoted(password.user().name()),
                    listener,
                    ends.size(),
                    password.isToken()
                            ? "this delegation token was removed"
                            : "the user's password was "
                                    + (followed.scram().containsKey(password.user()) ? "set anew" : "deleted"));
            ends.forEach(Runnable::run);
        }
    }
}
