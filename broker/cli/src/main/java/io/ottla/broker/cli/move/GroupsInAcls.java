package io.ottla.broker.cli.move;

import io.ottla.broker.security.sasl.SaslSettingsReader;
import io.ottla.broker.text.LogText;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.UserGroups;
import java.util.List;

/**
 * Notes the ACLs of groups of users. Kafka stores such an ACL, and matches no client with it. Ottla applies it to the
 * groups in a client's token, if the settings name their claim.
 */
public final class GroupsInAcls {
    private GroupsInAcls() {}

    /** Returns one note for each group. */
    public static List<Finding> findings(List<Acl> acls) {
        return acls.stream()
                .map(Acl::principal)
                .filter(principal -> principal.startsWith(UserGroups.PREFIX))
                .distinct()
                .sorted()
                .map(group -> Finding.note(
                        Finding.CLUSTER,
                        "Kafka's own authorizer ignores the ACLs of " + LogText.quoted(group) + ", both grants and"
                                + " denials. Ottla applies them to the groups in OAuth tokens, if "
                                + SaslSettingsReader.GROUPS_CLAIM + " is set"))
                .toList();
    }
}
