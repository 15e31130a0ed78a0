package io.ottla.broker.cli.manage;

import io.ottla.broker.cli.listing.Grantee;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.provision.plan.AclWords;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.decide.TopicNames;

/** The rights that {@code ottla acls} grants. Each is one ACL, since Read and Write include Describe. */
public enum Right {
    READ(ResourceKind.TOPIC, Operation.READ),
    WRITE(ResourceKind.TOPIC, Operation.WRITE),
    MANAGE(ResourceKind.TOPIC, Operation.ALL),
    GROUP(ResourceKind.GROUP, Operation.READ),
    TRANSACTIONAL_ID(ResourceKind.TRANSACTIONAL_ID, Operation.WRITE);

    private final ResourceKind kind;
    private final Operation operation;

    Right(ResourceKind kind, Operation operation) {
        this.kind = kind;
        this.operation = operation;
    }

    public static String principalOf(String user) {
        return Declared.User.PRINCIPAL_TYPE + user;
    }

    public boolean isOnTopics() {
        return kind == ResourceKind.TOPIC;
    }

    /**
     * @param pattern a name such as {@code orders}, a prefix such as {@code shop.*}, or {@code *} for all names
     * @throws SettingsException if the pattern can match nothing
     */
    public Acl aclFor(Grantee grantee, String pattern) {
        boolean isAll = pattern.equals(Acl.WILDCARD);
        boolean isPrefix = !isAll && pattern.endsWith(Acl.WILDCARD);
        String name = isPrefix ? pattern.substring(0, pattern.length() - 1) : pattern;
        if (name.isEmpty()) {
            throw new SettingsException("the name of a " + AclWords.kind(kind.code()) + " is empty");
        }
        if (isOnTopics() && !isAll && TopicNames.validate(name).isPresent()) {
            throw new SettingsException("no topic can match '" + pattern
                    + "'; give a name such as orders, a prefix such as 'shop-*', or '*' for all topics");
        }
        byte type = isPrefix ? Acl.PREFIXED : Acl.LITERAL;
        return new Acl(kind.code(), name, type, grantee.principal(), Acl.WILDCARD, operation.code(), Acl.ALLOW);
    }
}
