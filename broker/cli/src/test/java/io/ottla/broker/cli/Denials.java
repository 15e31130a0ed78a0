package io.ottla.broker.cli;

import io.ottla.testkit.Await;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Takes single rights away, in a cluster that allows all else. */
record Denials(Admin admin) {
    static final Map<String, String> SETTINGS = Map.of(
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "allow.everyone.if.no.acl.found",
            "true");

    void deny(ResourceType type, String name, AclOperation operation) throws Exception {
        var resource = new ResourcePattern(type, name, PatternType.LITERAL);
        admin.createAcls(List.of(
                        new AclBinding(
                                resource,
                                new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW)),
                        new AclBinding(
                                resource, new AccessControlEntry("User:*", "*", operation, AclPermissionType.DENY))))
                .all()
                .get();
        awaitEffect();
    }

    /** Lets a user read a group. Other users need an ACL for it from then on. */
    void reserveGroup(String id, String user) throws Exception {
        var group = new ResourcePattern(ResourceType.GROUP, id, PatternType.LITERAL);
        var reading = new AccessControlEntry(user, "*", AclOperation.READ, AclPermissionType.ALLOW);
        admin.createAcls(List.of(new AclBinding(group, reading))).all().get();
        awaitEffect();
    }

    void allowAll() throws Exception {
        admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
        awaitEffect();
    }

    /** The ACLs may be hidden by now. A broker that shows a later change has applied them. */
    private void awaitEffect() throws Exception {
        String witness = "__witness";
        admin.createTopics(List.of(new NewTopic(witness, 1, (short) 1))).all().get();
        Await.until(() -> admin.listTopics().names().get().contains(witness));
        admin.deleteTopics(List.of(witness)).all().get();
        Await.until(() -> !admin.listTopics().names().get().contains(witness));
    }
}
