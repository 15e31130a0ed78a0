package io.ottla.controller.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.junit.jupiter.api.Test;

/**
 * Asks Ottla and Kafka's authorizer what clients may do. With random ACLs, both must give the same answers. Each seed
 * gives a set of ACLs and {@value #QUESTIONS} questions.
 */
class StandardAuthorizerTest {
    private static final int QUESTIONS = 250;

    private static final List<String> NAMES = List.of("*", "a", "ab", "abc", "abd", "b", "ba", "bab", "c", "hardcode");
    private static final List<String> PRINCIPALS = List.of("User:*", "User:x", "User:y", "Team:x", "Group:x");
    private static final List<String> HOSTS = List.of(
            "*",
            "*",
            "*",
            "10.0.0.1",
            "10.0.0.2",
            "10.0.0.2/31",
            "10.0.0.3/31",
            "10.0.0.1/32",
            "10.0.0.0/8",
            "0.0.0.0/0",
            "10.0.0.0/33",
            "",
            "::/0",
            "fe80:0:0:0:0:0:0:1%2",
            "fe80::/10",
            "2001:db8::/32",
            "2001:db8::2/127",
            "::ffff:10.0.0.0/104");
    private static final List<String> CLIENTS = List.of(
            "10.0.0.1",
            "10.0.0.2",
            "10.0.0.3",
            "192.0.2.1",
            "2001:db8::1",
            "2001:db8::3",
            "::1",
            "fe80:0:0:0:0:0:0:1%2",
            "fe80:0:0:0:0:0:0:1%3");
    private static final List<Operation> OPERATIONS = List.of(Operation.values());
    private static final ResourceKind[] KINDS = {ResourceKind.TOPIC, ResourceKind.GROUP};

    @Test
    @Seeded(1_000)
    void randomRulesGrantTheSameAsInKafka(Seeds seeds) {
        long allowed = seeds.sum(StandardAuthorizerTest::compare);
        long asked = seeds.count() * QUESTIONS;
        // The comparison says little if nearly everything is allowed, or nearly everything is refused.
        assertThat(allowed).isBetween(asked / 20, asked * 19 / 20);
    }

    private static int compare(long seed) throws IOException {
        Random random = new Random(seed);
        boolean allowWithoutAcl = random.nextBoolean();
        AccessPolicy policy = new AccessPolicy(Set.of("User:root"), allowWithoutAcl);
        int allowed = 0;
        try (Metrics metrics = new Metrics();
                StandardAuthorizer kafka = new StandardAuthorizer()) {
            kafka.withPluginMetrics(new PluginMetricsImpl(metrics, Map.of()));
            kafka.configure(Map.of(
                    "super.users", "User:root", "allow.everyone.if.no.acl.found", String.valueOf(allowWithoutAcl)));
            kafka.completeInitialLoad();
            AclBook book = AclBook.EMPTY;
            List<Uuid> ids = new ArrayList<>();
            int rules = 1 + random.nextInt(30);
            for (int question = 0; question < QUESTIONS; question++) {
                if (ids.size() < rules || random.nextInt(10) == 0) {
                    Acl acl = ids.isEmpty() || random.nextBoolean()
                            ? acl(random)
                            : besides(book.byId().get(ids.get(random.nextInt(ids.size()))), random);
                    if (!book.contains(acl)) {
                        Uuid id = new Uuid(seed, question);
                        ids.add(id);
                        book = book.plus(id, acl);
                        kafka.addAcl(new org.apache.kafka.common.Uuid(seed, question), kafkas(acl));
                    }
                }
                if (ids.size() > rules) {
                    Uuid id = ids.remove(random.nextInt(ids.size()));
                    book = book.minus(id);
                    kafka.removeAcl(
                            new org.apache.kafka.common.Uuid(id.mostSignificantBits(), id.leastSignificantBits()));
                }
                allowed += compare(random, policy, book, kafka, seed) ? 1 : 0;
            }
        }
        return allowed;
    }

    private static boolean compare(
            Random random, AccessPolicy policy, AclBook book, StandardAuthorizer kafka, long seed) throws IOException {
        String principal = random.nextInt(20) == 0 ? "User:root" : PRINCIPALS.get(1 + random.nextInt(3));
        String address = CLIENTS.get(random.nextInt(CLIENTS.size()));
        Operation operation = OPERATIONS.get(1 + random.nextInt(OPERATIONS.size() - 1));
        ResourceKind kind = KINDS[random.nextInt(KINDS.length)];
        String name = NAMES.get(1 + random.nextInt(NAMES.size() - 1));
        Asker asker = Asker.at(principal, address);
        AuthorizableRequestContext context = new Client(principal, InetAddress.getByName(address));
        AclOperation theirs = AclOperation.fromCode(operation.code());
        ResourceType type = ResourceType.fromCode(kind.code());
        String question = "seed %d: %s %s %s:%s with %s and %s"
                .formatted(
                        seed, asker, operation, kind, name, policy, book.byId().values());

        boolean isAllowed = policy.ruling(book, asker, operation, kind, name).isAllowed();
        ResourcePattern resource = new ResourcePattern(type, name, PatternType.LITERAL);
        assertThat(isAllowed)
                .as(question)
                .isEqualTo(kafka.authorize(context, List.of(new Action(theirs, resource, 1, false, false)))
                                .getFirst()
                        == AuthorizationResult.ALLOWED);
        assertThat(policy.mayWithAny(book, asker, operation, kind))
                .as(question)
                .isEqualTo(kafka.authorizeByResourceType(context, theirs, type) == AuthorizationResult.ALLOWED);
        return isAllowed;
    }

    private static Acl acl(Random random) {
        return new Acl(
                KINDS[random.nextInt(KINDS.length)].code(),
                NAMES.get(random.nextInt(NAMES.size())),
                random.nextBoolean() ? Acl.LITERAL : Acl.PREFIXED,
                PRINCIPALS.get(random.nextInt(PRINCIPALS.size())),
                HOSTS.get(random.nextInt(HOSTS.size())),
                OPERATIONS.get(random.nextInt(OPERATIONS.size())).code(),
                random.nextInt(3) == 0 ? Acl.DENY : Acl.ALLOW);
    }

    /** Returns another rule for the same client and resource, which chance alone seldom makes. */
    private static Acl besides(Acl known, Random random) {
        Acl other = acl(random);
        return new Acl(
                known.resourceType(),
                known.resourceName(),
                known.patternType(),
                known.principal(),
                known.host(),
                other.operation(),
                other.permissionType());
    }

    private static StandardAcl kafkas(Acl acl) {
        return new StandardAcl(
                ResourceType.fromCode(acl.resourceType()),
                acl.resourceName(),
                PatternType.fromCode(acl.patternType()),
                acl.principal(),
                acl.host(),
                AclOperation.fromCode(acl.operation()),
                AclPermissionType.fromCode(acl.permissionType()));
    }

    /** A request of a client, as Kafka's authorizer sees it. */
    private record Client(String name, InetAddress clientAddress) implements AuthorizableRequestContext {
        @Override
        public KafkaPrincipal principal() {
            int colon = name.indexOf(':');
            return new KafkaPrincipal(name.substring(0, colon), name.substring(colon + 1));
        }

        @Override
        public String listenerName() {
            return "PLAINTEXT";
        }

        @Override
        public SecurityProtocol securityProtocol() {
            return SecurityProtocol.PLAINTEXT;
        }

        @Override
        public int requestType() {
            return 3;
        }

        @Override
        public int requestVersion() {
            return 12;
        }

        @Override
        public String clientId() {
            return "test";
        }

        @Override
        public int correlationId() {
            return 1;
        }
    }
}
