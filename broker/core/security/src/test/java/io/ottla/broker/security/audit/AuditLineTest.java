package io.ottla.broker.security.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import io.ottla.broker.text.json.Json;
import io.ottla.controller.ActiveController;
import io.ottla.controller.CommandReply;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclFilter;
import io.ottla.controller.access.AclStore;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines with odd texts, and lines about changes that may not have happened. */
class AuditLineTest {
    private static final Actor ALICE = new Actor("User:alice", "10.0.0.7", "tool");
    private static final Acl ACL = new Acl((byte) 2, "t", Acl.LITERAL, "User:bob", "*", (byte) 3, Acl.ALLOW);

    private final LogLines log = new LogLines(AuditLine.LOGGER);

    @AfterEach
    void closeLog() {
        log.close();
    }

    @Test
    void aNameStaysOneFieldOfOneLine() throws Exception {
        String name = "a\",\"user\":\"b\r\n{}\33[2J" + Character.toString(0x2028);
        new GroupLines(ALICE, name).deleted().with("long", "x".repeat(30_000)).write();

        assertThat(log.lines()).singleElement().asString().matches("[ -~]+");
        assertThat(Json.object(log.lines().getFirst()))
                .containsEntry("user", "User:alice")
                .containsEntry("group", name)
                .containsEntry("long", "x".repeat(AuditLine.CHARS_MAX) + "...");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChangeIsUnconfirmedIfAHandOverHasSpoiltIt(boolean hasSucceeded) {
        ActiveController handingOver = new ActiveController() {
            @Override
            public <R> void submit(Command<R> command, CommandReply<R> reply) {
                command.decide(new DecisionInput(ClusterImage.empty("c"), 0, 0, null, null, null, null, null))
                        .tell(
                                planned -> reply.done(command.afterHandOvers(planned, TopicsImage.EMPTY)),
                                reply::refused);
            }
        };
        Command<Boolean> command = new Command<>() {
            @Override
            public Decision<Boolean> decide(DecisionInput input) {
                return Decision.of(List.of(new VersionedRecord(ACL.toRecord(Uuid.ZERO), 0)), true);
            }

            @Override
            public Boolean afterHandOvers(Boolean planned, TopicsImage topics) {
                return hasSucceeded;
            }
        };

        new AuditedController(handingOver, ALICE).submit(command, new CommandReply<>() {
            @Override
            public void done(Boolean reply) {
                assertThat(reply).isEqualTo(hasSucceeded);
            }

            @Override
            public void refused(ApiError error) {
                throw new AssertionError("the command was accepted");
            }
        });

        assertThat(log.lines()).singleElement().matches(line -> line.contains("unconfirmed") != hasSucceeded);
    }

    @ParameterizedTest
    @CsvSource({"NOT_CONTROLLER, 1", "KAFKA_STORAGE_ERROR, 1", "POLICY_VIOLATION, 0"})
    void aDecisionThatMayStillBeCommittedIsUnconfirmed(ErrorCode error, int lines) {
        ActiveController failing = new ActiveController() {
            @Override
            public <R> void submit(Command<R> command, CommandReply<R> reply) {
                command.decide(new DecisionInput(ClusterImage.empty("c"), 0, 0, null, null, null, null, null));
                reply.refused(new ApiError(error, null));
            }
        };
        Command<Boolean> command = input -> Decision.of(List.of(new VersionedRecord(ACL.toRecord(Uuid.ZERO), 0)), true);

        new AuditedController(failing, ALICE).submit(command, new CommandReply<>() {
            @Override
            public void done(Boolean reply) {
                throw new AssertionError("the command was refused");
            }

            @Override
            public void refused(ApiError told) {
                assertThat(told.code()).isEqualTo(error);
            }
        });

        assertThat(log.lines()).hasSize(lines).allMatch(line -> line.endsWith(",\"unconfirmed\":true}"));
    }

    @Test
    void onlyTheAclsThatAPluginAcceptsAreLogged() {
        Acl refused = new Acl((byte) 2, "other", Acl.LITERAL, "User:bob", "*", (byte) 3, Acl.ALLOW);
        Optional<ApiError> error = Optional.of(new ApiError(ErrorCode.INVALID_REQUEST, null));
        AclStore store = new AclStore() {
            @Override
            public List<Optional<ApiError>> create(List<Acl> acls) {
                return List.of(error, Optional.empty());
            }

            @Override
            public List<AclStore.Deletion> delete(List<AclFilter> filters) {
                return Collections.nCopies(
                        2, new AclStore.Deletion(Optional.empty(), Map.of(ACL, Optional.empty(), refused, error)));
            }

            @Override
            public List<Acl> find(AclFilter filter) {
                return List.of();
            }
        };

        new AclLines(ALICE).createIn(store, List.of(refused, ACL));
        new AclLines(ALICE).deleteIn(store, List.of());

        assertThat(log.lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("acl-created", "\"name\":\"t\""),
                        line -> assertThat(line).contains("acl-deleted", "\"name\":\"t\""));
    }
}
