package io.ottla.broker.security.acl;

import io.ottla.controller.access.AclBook;
import io.ottla.controller.access.Asker;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.UserGroups;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Remembers whether a client may do something with at least one resource of a kind. Finding an answer can be slow, so
 * answers are kept until the ACLs change. Owned by the {@link AclAuthorizer}. Any thread may ask.
 */
final class AnswersOfAny {
    static final int ANSWERS_MAX = 10_000;

    private volatile Known known = new Known(AclBook.EMPTY, new ConcurrentHashMap<>());

    /** @param groups the fingerprint of the client's groups. Their names could take far more memory than the answer */
    record Question(Asker asker, String groups, Operation operation, ResourceKind kind) {
        Question(Asker client, Operation operation, ResourceKind kind) {
            this(client.in(UserGroups.NONE), client.groups().fingerprint(), operation, kind);
        }
    }

    private record Known(AclBook acls, Map<Question, Boolean> answers) {}

    /** @param find finds the answer in these ACLs */
    boolean answer(AclBook acls, Question question, Predicate<Question> find) {
        Known now = known;
        if (now.acls() != acls) {
            now = new Known(acls, new ConcurrentHashMap<>());
            known = now;
        }
        Boolean remembered = now.answers().get(question);
        if (remembered != null) {
            return remembered;
        }
        boolean found = find.test(question);
        if (now.answers().size() < ANSWERS_MAX && question.asker().principal().length() <= Rulings.USER_CHARS_MAX) {
            now.answers().put(question, found);
        }
        return found;
    }
}
