package io.ottla.broker.security.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.access.Asker;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the cache of answers to questions such as: may this client write to at least one topic? */
class AnswersOfAnyTest {
    private static final AclBook ACLS =
            AclBook.EMPTY.plus(new Uuid(1, 1), new Acl((byte) 2, "t", Acl.LITERAL, "User:a", "*", (byte) 4, Acl.ALLOW));

    private final AnswersOfAny answers = new AnswersOfAny();
    /** The users for whom the ACLs were searched. */
    private final List<String> found = new ArrayList<>();

    private boolean mayWrite(AclBook acls, String principal) {
        AnswersOfAny.Question question =
                new AnswersOfAny.Question(new Asker(principal, "10.0.0.1"), Operation.WRITE, ResourceKind.TOPIC);
        return answers.answer(acls, question, asked -> {
            found.add(asked.asker().principal());
            return acls != AclBook.EMPTY && principal.equals("User:a");
        });
    }

    @Test
    void anAnswerIsRememberedUntilTheAclsChange() {
        for (int request = 0; request < 3; request++) {
            assertThat(mayWrite(ACLS, "User:a")).isTrue();
            assertThat(mayWrite(ACLS, "User:b")).isFalse();
        }
        assertThat(found).containsExactly("User:a", "User:b");

        assertThat(mayWrite(AclBook.EMPTY, "User:a")).isFalse();
        assertThat(found).hasSize(3);
    }

    @Test
    void theNumberOfRememberedAnswersIsLimited() {
        for (int client = 0; client <= AnswersOfAny.ANSWERS_MAX; client++) {
            mayWrite(ACLS, "User:" + client);
        }
        found.clear();
        mayWrite(ACLS, "User:0");
        mayWrite(ACLS, "User:" + AnswersOfAny.ANSWERS_MAX);
        assertThat(found).containsExactly("User:" + AnswersOfAny.ANSWERS_MAX);
    }
}
