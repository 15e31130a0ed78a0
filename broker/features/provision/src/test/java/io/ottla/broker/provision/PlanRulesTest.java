package io.ottla.broker.provision;

import static io.ottla.broker.provision.Resources.read;
import static io.ottla.broker.provision.Resources.topic;
import static io.ottla.broker.provision.Resources.user;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.provision.plan.AclRisks;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.plan.Found;
import io.ottla.broker.provision.plan.Plan;
import io.ottla.controller.access.Acl;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a plan leaves alone, refuses, and counts as harm. */
class PlanRulesTest {
    private static final Map<String, String> DEFAULTS =
            Map.of("retention.ms", "100", "retention.bytes", "-1", "cleanup.policy", "delete");

    /** The topic has two partitions with two replicas each. */
    private static Plan plan(String ownConfig, String spec, Map<String, String> toldDefaults) {
        var own = read(topic("t", "config: {" + ownConfig + "}"))
                .topics()
                .getFirst()
                .config()
                .orElseThrow();
        Map<String, String> inherited = new TreeMap<>(DEFAULTS);
        inherited.keySet().removeAll(own.keySet());
        var topics = Map.of("t", new Found.Topic(2, new TreeSet<>(Set.of(2)), own, inherited));
        return Plan.toMatch(
                read(topic("t", spec)), new Found(topics, toldDefaults, Map.of(), List.of(), Map.of(), Map.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                      | config: {retention.ms: 99}                 | 1 | 1
            ''                                      | config: {retention.ms: 100}                | 1 | 0
            ''                                      | config: {retention.ms: -1}                 | 1 | 0
            ''                                      | config: {retention.bytes: 5}               | 1 | 1
            retention.ms: 101                       | config: {}                                 | 1 | 1
            retention.ms: -1                        | config: {}                                 | 1 | 1
            retention.ms: 99                        | config: {}                                 | 1 | 0
            retention.ms: 101                       | partitions: 2                              | 0 | 0
            ''                                      | config: {cleanup.policy: compact}          | 1 | 1
            cleanup.policy: compact                 | config: {}                                 | 1 | 1
            cleanup.policy: [compact, delete]       | config: {cleanup.policy: "delete,compact"} | 0 | 0
            min.cleanable.dirty.ratio: 0.5          | config: {min.cleanable.dirty.ratio: 0.50}  | 0 | 0
            remote.storage.enable: true             | config: {}                                 | 1 | 1
            ''                                      | config: {remote.storage.enable: true}      | 1 | 0
            ''                                      | config: {remote.log.copy.disable: True}    | 1 | 1
            ottla.deletion.protection.enabled: true | config: {}                                 | 1 | 1
            ottla.value.schema.validation: full     | config: {ottla.value.schema.validation: id} | 1 | 1
            ottla.key.schema.validation: id         | config: {ottla.key.schema.validation: full} | 1 | 0
            ottla.key.schema.validation: id         | config: {}                                 | 1 | 1
            leader.replication.throttled.replicas: "*" | config: {ottla.mirror.state: copying}   | 0 | 0
            ''                                      | partitions: 3                              | 1 | 1
            ''                                      | replicas: 3                                | 0 | 1
            """)
    void changesAndHarmsFollowTheEffectiveValues(String ownConfig, String spec, int changes, int harms) {
        Plan plan = plan(ownConfig, spec, DEFAULTS);

        assertThat(plan.changes()).hasSize(changes);
        assertThat(plan.harms()).hasSize(harms);
    }

    @Test
    void aResetToAnUnknownDefaultIsHarm() {
        assertThat(plan("retention.ms: 1, cleanup.policy: delete", "config: {}", Map.of())
                        .harms())
                .hasSize(2);
    }

    @Test
    void fewerPartitionsAreAnErrorAndOtherReplicasAMismatch() {
        Plan plan = plan("", "partitions: 1, replicas: 3", DEFAULTS);

        assertThat(plan.errors()).singleElement().asString().contains("cannot shrink");
        assertThat(plan.mismatches()).singleElement().asString().contains("ottla balance --replicas");
    }

    @Test
    void aRunningMoveIsNoOtherNumberOfReplicas() {
        var topic = new MetadataResponseTopic()
                .name("t")
                .partitions(List.of(new MetadataResponsePartition().replicaNodes(List.of(1, 2, 3))));
        var move = new OngoingPartitionReassignment()
                .replicas(List.of(1, 2, 3))
                .addingReplicas(List.of(3))
                .removingReplicas(List.of(1));

        assertThat(Survey.replicas(topic, Map.of(new TopicPartition("t", 0), move)))
                .containsExactly(2);
    }

    @ParameterizedTest
    @CsvSource({"copying, 0", "promoting, 0", "promoted, 1"})
    void aMirrorIsLeftAloneUntilItsPromotion(String state, int changes) {
        String own = "ottla.mirror.source: 'old,1,1," + "A".repeat(22) + ",id', ottla.mirror.state: " + state;

        assertThat(plan(own, "partitions: 3, config: {}", DEFAULTS).changes()).hasSize(changes);
    }

    @Test
    void onlyANewUserNeedsAPassword() {
        String login = "authentication: {type: scram-sha-512}";
        Found found = new Found(
                Map.of(), Map.of(), Map.of(), List.of(), Map.of(), Map.of("old", Set.of(Declared.User.MECHANISM)));

        Plan plan = Plan.toMatch(read(user("old", login) + user("fresh", login)), found);

        assertThat(plan.changes()).isEmpty();
        assertThat(plan.errors()).singleElement().asString().contains("fresh needs a password");
    }

    @Test
    void anotherSpellingOfAnAddressIsTheSameAcl() {
        String user = user("a", "authorization: {acls: [{resource: {type: cluster}, operation: All, host: '::1'}]}");
        List<Acl> acls = read(user.replace("::1", "0:0:0:0:0:0:0:1"))
                .users()
                .getFirst()
                .acls()
                .orElseThrow();

        assertThat(Plan.toMatch(read(user), new Found(Map.of(), Map.of(), Map.of(), acls, Map.of(), Map.of()))
                        .changes())
                .isEmpty();
    }

    @Test
    void risksOfAclsAreNotesWhereTheRulesAreUnknown() {
        String user = user("a", "authorization: {acls: [{resource: {type: cluster}, operation: All}]}");
        List<Acl> acls = read(user).users().getFirst().acls().orElseThrow();
        Plan plan = Plan.toMatch(
                read(user("a", "authorization: {acls: []}")),
                new Found(Map.of(), Map.of(), Map.of(), acls, Map.of(), Map.of()));

        assertThat(new AclRisks(plan, acls).asNotes().notes().toString())
                .contains("User:a loses the right", "the last ACL on the cluster");
    }

    @Test
    void aDenialForARangeMayLockOutAUserInsideIt() {
        String grant = "{resource: {type: cluster}, operation: All, host: 10.1.2.3}";
        String denial = "{resource: {type: cluster}, operation: All, host: 10.0.0.0/8, type: deny}";
        List<Acl> acls = read(user("a", "authorization: {acls: [" + grant + "]}"))
                .users()
                .getFirst()
                .acls()
                .orElseThrow();
        Plan plan = Plan.toMatch(
                read(user("a", "authorization: {acls: [" + grant + ", " + denial + "]}")),
                new Found(Map.of(), Map.of(), Map.of(), acls, Map.of(), Map.of()));

        assertThat(new AclRisks(plan, acls).possibleLockouts())
                .singleElement()
                .asString()
                .contains("User:a loses");
    }
}
