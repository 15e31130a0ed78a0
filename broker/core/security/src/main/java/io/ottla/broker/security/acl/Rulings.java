package io.ottla.broker.security.acl;

import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Ruling;
import io.ottla.controller.access.UserGroups;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Remembers what clients may do with resources, until the ACLs change. Most clients need the same rights for each
 * request. Owned by the {@link AclAuthorizer}. Any thread may ask.
 */
final class Rulings {
    /** At this number of rulings, all are forgotten. */
    static final int RULINGS_MAX = 10_000;

    /** The longest name of a topic. Rulings on longer names are not remembered. */
    static final int NAME_CHARS_MAX = 249;

    /** Nor are those for users with longer names, which a token may make as long as it likes. */
    static final int USER_CHARS_MAX = 500;

    private volatile Known known = new Known(AclBook.EMPTY, new ConcurrentHashMap<>());

    /**
     * A key of the map of rulings. Ordered by name, so that the map stays fast when a client sends many names with the
     * same hash.
     *
     * @param groups the fingerprint of the client's groups. Their names could take far more memory than the ruling
     */
    record Question(
            Principal principal,
            String groups,
            InetAddress address,
            Operation operation,
            ResourceKind kind,
            String name)
            implements Comparable<Question> {
        Question(Principal client, InetAddress address, Operation operation, ResourceKind kind, String name) {
            this(
                    client.groups().isEmpty() ? client : client.in(UserGroups.NONE),
                    client.groups().fingerprint(),
                    address,
                    operation,
                    kind,
                    name);
        }

        @Override
        public int compareTo(Question other) {
            return name.compareTo(other.name);
        }
    }

    private record Known(AclBook acls, Map<Question, Ruling> rulings) {}

    /** @param find finds the ruling in these ACLs */
    Ruling ruling(AclBook acls, Question question, Supplier<Ruling> find) {
        Known now = known;
        if (now.acls() == acls) {
            Ruling remembered = now.rulings().get(question);
            if (remembered != null) {
                return remembered;
            }
        }
        Ruling found = find.get();
        if (question.name().length() <= NAME_CHARS_MAX
                && question.principal().name().length() <= USER_CHARS_MAX) {
            remember(now, acls, question, found);
        }
        return found;
    }

    private void remember(Known now, AclBook acls, Question question, Ruling found) {
        Known target = now;
        if (now.acls() != acls || now.rulings().size() >= RULINGS_MAX) {
            target = new Known(acls, new ConcurrentHashMap<>());
            known = target;
        }
        target.rulings().put(question, found);
    }
}
