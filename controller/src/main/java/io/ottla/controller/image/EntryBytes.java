package io.ottla.controller.image;

import io.ottla.controller.access.Acl;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ClientQuotasImage.Part;
import io.ottla.controller.image.SecurityImage.DelegationToken;
import io.ottla.controller.image.SecurityImage.ScramCredential;
import io.ottla.controller.image.SecurityImage.ScramUser;
import io.ottla.wire.io.Uuid;

/**
 * The heap that each entry of the metadata takes, with what a broker derives from it. The numbers were measured on a
 * running broker, after a full collection. An entry that does not exist takes 0.
 */
final class EntryBytes {
    private static final int TOPIC = 400;
    private static final int PARTITION = 120;
    /** A broker's place in the lists of a partition, and by calculation 12 bytes in the {@link PartitionIndex}. */
    private static final int LISTED_REPLICA = 32 + 12;
    /** An open log with one segment. Records in it add about a quarter. */
    private static final int REPLICA = 1_580;
    /** The state of a leader for one follower, or of a follower for its leader. */
    private static final int REPLICATION = 500;
    /** A log keeps the paths of its folder and of its files, and each has the topic's name. */
    private static final int PATHS_OF_REPLICA = 4;

    private static final int RESOURCE = 200;
    /** The settings that a broker computes for a topic or a subscription with a configuration. */
    private static final int SETTINGS = 550;

    private static final int CONFIG = 100;
    /** A broker may keep each item of a list as a string of its own. */
    private static final int LIST_ITEM = 64;
    /** A compiled regular expression takes up to this much for a character, as in {@code [a][b]}. */
    private static final int REGEX_CHAR = 128;

    private static final int QUOTA_ENTITY = 250;
    private static final int QUOTA = 200;
    private static final int ACL = 600;
    private static final int USER = 400;
    /** With the credentials that a broker keeps for logins with the token. */
    private static final int TOKEN = 900;

    private static final int STRING = 40;

    private EntryBytes() {}

    /** Names of topics are ASCII. A name with a dot is kept twice. */
    static long ofTopic(String name) {
        return TOPIC + 2L * name.length();
    }

    /** What every node keeps of a partition. */
    static long ofPartition(int replicas) {
        return PARTITION + (long) LISTED_REPLICA * replicas;
    }

    /** What a broker keeps of a partition if it has one of the replicas. */
    static long ofReplica(String topic, int replicas) {
        return REPLICA + (long) PATHS_OF_REPLICA * topic.length() + REPLICATION * (replicas - 1L);
    }

    /** Without its configurations. */
    static long ofResource(ConfigResource resource, ConfigsImage configs) {
        if (!configs.byResource().containsKey(resource)) {
            return 0;
        }
        boolean hasSettings =
                resource.type() == ConfigResource.Type.TOPIC || resource.type() == ConfigResource.Type.CLIENT_METRICS;
        return RESOURCE + of(resource.name()) + (hasSettings ? SETTINGS : 0);
    }

    /** @param value null if the key is not set */
    static long ofConfig(ConfigResource.Type type, String key, String value) {
        if (value == null) {
            return 0;
        }
        long bytes = CONFIG + of(key) + of(value);
        for (int at = value.indexOf(','); at >= 0; at = value.indexOf(',', at + 1)) {
            bytes += LIST_ITEM;
        }
        boolean isRegex = type == ConfigResource.Type.CLIENT_METRICS && key.equals("match");
        return isRegex ? bytes + (long) REGEX_CHAR * value.length() : bytes;
    }

    static long ofQuotas(Entity entity, ClientQuotasImage image) {
        int quotas = image.of(entity).size();
        if (quotas == 0) {
            return 0;
        }
        long bytes = QUOTA_ENTITY + (long) QUOTA * quotas;
        for (Part part : entity.parts()) {
            bytes += of(part.type()) + of(part.name().orElse(""));
        }
        return bytes;
    }

    static long ofAcl(Uuid id, SecurityImage image) {
        Acl acl = image.acls().byId().get(id);
        return acl == null ? 0 : ACL + of(acl.resourceName()) + of(acl.principal()) + of(acl.host());
    }

    static long ofUser(ScramUser user, SecurityImage image) {
        ScramCredential credential = image.scram().get(user);
        return credential == null
                ? 0
                : USER + of(user.name()) + credential.salt().buffer().remaining();
    }

    static long ofToken(String id, SecurityImage image) {
        DelegationToken token = image.tokens().get(id);
        if (token == null) {
            return 0;
        }
        long bytes = TOKEN + of(token.owner()) + of(token.requester());
        for (String renewer : token.renewers()) {
            bytes += of(renewer);
        }
        return bytes;
    }

    private static long of(String text) {
        return STRING + (long) Character.BYTES * text.length();
    }
}
