package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclFilter;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands that add and remove access control lists. */
class AclCommandsTest {
    private final DecidingCluster cluster = DecidingCluster.latest();

    private static Acl acl(ResourceKind kind, String name, int pattern, String principal) {
        return new Acl(kind.code(), name, (byte) pattern, principal, "*", Operation.READ.code(), Acl.ALLOW);
    }

    private static Acl topic(String name) {
        return acl(ResourceKind.TOPIC, name, Acl.LITERAL, "User:a");
    }

    private static AclFilter affecting(String topic) {
        return new AclFilter(
                ResourceKind.TOPIC.code(), topic, AclFilter.MATCH, null, null, AclFilter.ANY, AclFilter.ANY);
    }

    private List<ErrorCode> create(Acl... acls) {
        return cluster.accept(new CreateAcls(List.of(acls))).stream()
                .map(error -> error.map(ApiError::code).orElse(ErrorCode.NONE))
                .toList();
    }

    private List<Acl> stored() {
        return List.copyOf(cluster.image().security().acls().byId().values());
    }

    @Test
    void anAclIsStoredOnceHoweverOftenItIsCreated() {
        assertThat(create(topic("t"), topic("t"))).containsExactly(ErrorCode.NONE, ErrorCode.NONE);
        assertThat(create(topic("t"))).containsExactly(ErrorCode.NONE);

        assertThat(stored()).containsExactly(topic("t"));
    }

    @Test
    void invalidAclsAreRefusedAndTheOthersStored() {
        assertThat(create(
                        acl(ResourceKind.CLUSTER, "other", Acl.LITERAL, "User:a"),
                        acl(ResourceKind.TOPIC, "t", AclFilter.MATCH, "User:a"),
                        acl(ResourceKind.TOPIC, "", Acl.LITERAL, "User:a"),
                        acl(ResourceKind.TOPIC, "t", Acl.LITERAL, "a"),
                        topic("t")))
                .containsExactly(
                        ErrorCode.INVALID_REQUEST,
                        ErrorCode.INVALID_REQUEST,
                        ErrorCode.INVALID_REQUEST,
                        ErrorCode.INVALID_REQUEST,
                        ErrorCode.NONE);

        assertThat(stored()).containsExactly(topic("t"));
    }

    /**
     * Operations are stored as bits of an int. An int has only 32 bits, so the unknown code 34 would end up in bit 2.
     * That bit means ALL.
     */
    @ParameterizedTest
    @ValueSource(bytes = {-30, 0, 1, 16, 34, 127})
    void anAclWithAnUnknownOperationOrResourceTypeIsRefused(byte code) {
        byte topic = ResourceKind.TOPIC.code();
        byte read = Operation.READ.code();

        assertThat(create(
                        new Acl(topic, "t", Acl.LITERAL, "User:a", "*", code, Acl.ALLOW),
                        new Acl(code, "t", Acl.LITERAL, "User:a", "*", read, Acl.ALLOW)))
                .containsExactly(ErrorCode.INVALID_REQUEST, ErrorCode.INVALID_REQUEST);

        assertThat(stored()).isEmpty();
    }

    @Test
    void aFilterRemovesAllAclsThatAffectATopic() {
        Acl prefix = acl(ResourceKind.TOPIC, "ord", Acl.PREFIXED, "User:a");
        Acl group = acl(ResourceKind.GROUP, "orders", Acl.LITERAL, "User:a");
        create(topic("orders"), topic("*"), prefix, topic("ord"), group);

        List<List<Acl>> removed =
                cluster.accept(new DeleteAcls(List.of(affecting("orders"), affecting("orders"), affecting("none"))));

        assertThat(removed.get(0)).containsExactlyInAnyOrder(topic("orders"), topic("*"), prefix);
        assertThat(removed.get(1)).isEqualTo(removed.get(0));
        assertThat(removed.get(2)).containsExactly(topic("*"));
        assertThat(stored()).containsExactlyInAnyOrder(topic("ord"), group);
    }

    @Test
    void manyFiltersWithExactNamesAreCheapAndOthersAreLimited() {
        int count = 3_000;
        create(IntStream.range(0, count).mapToObj(index -> topic("t" + index)).toArray(Acl[]::new));

        assertThat(cluster.refuse(new DeleteAcls(Collections.nCopies(count, affecting("t1"))))
                        .message())
                .contains("9000000 comparisons", "Send fewer filters");
        List<List<Acl>> removed = cluster.accept(new DeleteAcls(IntStream.range(0, count)
                .mapToObj(index -> new AclFilter(
                        AclFilter.ANY, "t" + index, Acl.LITERAL, "User:a", null, AclFilter.ANY, AclFilter.ANY))
                .toList()));

        assertThat(removed.get(7)).containsExactly(topic("t7"));
        assertThat(stored()).isEmpty();
    }

    @Test
    void filtersThatOverlapCannotMakeTheReplyGrowWithoutLimit() {
        create(IntStream.range(0, 100).mapToObj(index -> topic("t" + index)).toArray(Acl[]::new));
        AclFilter any = new AclFilter(AclFilter.ANY, null, AclFilter.ANY, null, null, AclFilter.ANY, AclFilter.ANY);

        assertThat(cluster.refuse(new DeleteAcls(Collections.nCopies(DeleteAcls.MATCHES_MAX / 100 + 1, any))))
                .isEqualTo(Decision.TOO_MANY_RECORDS);
        assertThat(stored()).hasSize(100);
    }
}
