package io.ottla.broker.provision.format;

import io.ottla.broker.peer.client.ScramCredentials.Password;
import io.ottla.broker.provision.plan.AclWords;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClientQuotaKey;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a {@code KafkaUser}, and knows which ACLs and quotas it can hold. */
final class UserFormat {
    /** The field of each quota, by its key in the protocol. */
    static final Map<String, String> QUOTA_FIELDS = Map.of(
            ClientQuotaKey.PRODUCER_BYTE_RATE.text(), "producerByteRate",
            ClientQuotaKey.CONSUMER_BYTE_RATE.text(), "consumerByteRate",
            ClientQuotaKey.REQUEST_PERCENTAGE.text(), "requestPercentage",
            ClientQuotaKey.CONTROLLER_MUTATION_RATE.text(), "controllerMutationRate");

    private static final String SCRAM = "scram-sha-512";

    private static final List<Byte> KINDS = EnumSet.range(ResourceKind.TOPIC, ResourceKind.TRANSACTIONAL_ID).stream()
            .map(ResourceKind::code)
            .toList();

    private static final List<Byte> OPERATIONS = EnumSet.range(Operation.ALL, Operation.IDEMPOTENT_WRITE).stream()
            .map(Operation::code)
            .toList();

    private UserFormat() {}

    static boolean canHold(Acl acl) {
        return acl.principal().startsWith(Declared.User.PRINCIPAL_TYPE)
                && !acl.principal().equals(Declared.User.PRINCIPAL_TYPE)
                && !acl.host().isEmpty()
                && KINDS.contains(acl.resourceType())
                && OPERATIONS.contains(acl.operation())
                && (acl.resourceType() != ResourceKind.CLUSTER.code() || acl.patternType() == Acl.LITERAL);
    }

    /** Ignores the fields about the Secrets and certificates that Strimzi would make. */
    static Declared.User read(Field resource, Function<Field, String> passwords) {
        Field spec = resource.get("spec").only("authentication", "authorization", "quotas", "template");
        Optional<Field> login = spec.find("authentication");
        boolean usesScram = login.isPresent() && isScram(login.get());
        String name = (login.isPresent() && !usesScram ? Declared.User.COMMON_NAME : "")
                + ResourceReader.nameOf(resource).name();
        return new Declared.User(
                resource.place(),
                name,
                usesScram,
                login.flatMap(fields -> fields.find("password"))
                        .map(password -> new Password(name, Declared.User.MECHANISM, passwords.apply(password))),
                spec.find("authorization").map(rights -> acls(rights, Declared.User.PRINCIPAL_TYPE + name)),
                spec.find("quotas").map(UserFormat::quotas));
    }

    private static boolean isScram(Field login) {
        if (login.get("type").oneOf(SCRAM, "tls", "tls-external").equals(SCRAM)) {
            login.only("type", "password");
            return true;
        }
        login.only("type", "validityDays", "renewalDays");
        return false;
    }

    private static List<Acl> acls(Field authorization, String principal) {
        authorization.only("type", "acls").find("type").ifPresent(type -> type.oneOf("simple"));
        return authorization.get("acls").items().stream()
                .flatMap(rule -> aclsOfRule(rule, principal))
                .toList();
    }

    private static Stream<Acl> aclsOfRule(Field rule, String principal) {
        rule.only("type", "resource", "host", "operations", "operation");
        Field resource = rule.get("resource").only("type", "name", "patternType");
        byte kind = resource.get("type").oneOf(KINDS, AclWords::kind);
        boolean isCluster = kind == ResourceKind.CLUSTER.code();
        String name =
                isCluster ? ResourceKind.CLUSTER_NAME : resource.get("name").name();
        byte pattern = departsFrom(resource.find("patternType"), "literal", "prefix") && !isCluster
                ? Acl.PREFIXED
                : Acl.LITERAL;
        byte permission = departsFrom(rule.find("type"), "allow", "deny") ? Acl.DENY : Acl.ALLOW;
        String host = rule.find("host").map(Field::name).orElse(Acl.WILDCARD);
        return operations(rule).stream()
                .map(operation -> operation.oneOf(OPERATIONS, AclWords::operation))
                .map(operation -> new Acl(kind, name, pattern, principal, host, operation, permission));
    }

    /** Tells if a field with two choices has the one that is not its default. */
    private static boolean departsFrom(Optional<Field> field, String usual, String other) {
        return field.isPresent() && field.get().oneOf(usual, other).equals(other);
    }

    /** Older files have a single {@code operation}. */
    private static List<Field> operations(Field rule) {
        Optional<Field> single = rule.find("operation");
        if (single.isPresent() && rule.find("operations").isPresent()) {
            throw single.get().wrong("a rule has either operation or operations");
        }
        return single.map(List::of).orElseGet(() -> rule.get("operations").items());
    }

    private static Map<String, Double> quotas(Field quotas) {
        quotas.only(QUOTA_FIELDS.values().stream().sorted().toArray(String[]::new));
        Map<String, Double> limits = new TreeMap<>();
        for (String key : new TreeSet<>(QUOTA_FIELDS.keySet())) {
            quotas.find(QUOTA_FIELDS.get(key)).ifPresent(field -> limits.put(key, field.positiveNumber()));
        }
        return limits;
    }
}
