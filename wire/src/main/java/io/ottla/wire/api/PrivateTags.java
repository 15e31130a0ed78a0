package io.ottla.wire.api;

import io.ottla.wire.message.AlterPartitionRequest;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.AssignReplicasToDirsRequest;
import io.ottla.wire.message.BrokerHeartbeatRequest;
import io.ottla.wire.message.ControllerRegistrationRequest;
import io.ottla.wire.message.CreateAclsRequest;
import io.ottla.wire.message.CreatePartitionsRequest;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import io.ottla.wire.message.DescribeLogDirsRequest;
import io.ottla.wire.message.DescribeLogDirsResponse;
import io.ottla.wire.message.DescribeProducersRequest;
import io.ottla.wire.message.DescribeProducersResponse;
import io.ottla.wire.message.DescribeQuorumRequest;
import io.ottla.wire.message.DescribeQuorumResponse;
import io.ottla.wire.message.EnvelopeRequest;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.ListTransactionsRequest;
import io.ottla.wire.message.ListTransactionsResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ReadShareGroupStateResponse;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.VoteRequest;
import io.ottla.wire.message.WriteShareGroupStateRequest;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RegisterControllerRecord;
import io.ottla.wire.record.share.ShareSnapshotValue;
import io.ottla.wire.record.share.ShareUpdateValue;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The tags of all fields that Ottla adds to Kafka's messages and records. Kafka counts its own tags from 0, and ignores
 * these. A tag has to be unique only within the struct that carries it. Other releases send and store these numbers, so
 * they never change.
 *
 * <p>The compiler copies the constants to their users. So this list loads no message classes into a broker.
 */
public final class PrivateTags {
    /** Asks a node for its clock. */
    @CarriedBy({ApiVersionsRequest.class, ApiVersionsResponse.class})
    public static final int CLOCK = 15_001;

    /** Tells two processes of one node apart. */
    @CarriedBy({ApiVersionsRequest.class, ApiVersionsResponse.class})
    public static final int PROCESS = 15_003;

    /** Makes a probe and its answer larger than any packet. */
    @CarriedBy({ApiVersionsRequest.class, ApiVersionsResponse.class})
    public static final int PADDING = 15_004;

    /** Names the partition epoch in which a replica has chosen to step aside. */
    @CarriedBy(AssignReplicasToDirsRequest.PartitionData.class)
    public static final int ASIDE_EPOCH = 15_000;

    /** Names the replicas for which a leader steps aside. */
    @CarriedBy(AssignReplicasToDirsRequest.PartitionData.class)
    public static final int SUCCESSORS = 15_001;

    /** Names the brokers that the sender cannot reach. */
    @CarriedBy(BrokerHeartbeatRequest.class)
    public static final int UNREACHED = 15_002;

    /** Names the brokers that have just answered the sender. */
    @CarriedBy(BrokerHeartbeatRequest.class)
    public static final int ANSWERING = 15_005;

    /** Stores the hosts of ACLs as they are, for declared ACLs and for the copies of a mirror. */
    @CarriedBy(CreateAclsRequest.class)
    public static final int UNCHECKED_HOSTS = 15_000;

    /** Lets a mirror add the partitions that its source has added. */
    @CarriedBy(CreatePartitionsRequest.class)
    public static final int GROWTH = 15_000;

    /** Creates a topic as a restore or a mirror. */
    @CarriedBy(CreateTopicsRequest.class)
    public static final int RESTORE = 15_000;

    /** Asks a broker for the signs that {@code ottla status} shows. */
    @CarriedBy({DescribeClusterRequest.class, DescribeClusterResponse.class})
    public static final int SIGNS = 15_000;

    /** Tells another broker that the sender's disk hangs. */
    @CarriedBy(DescribeClusterRequest.class)
    public static final int HANG_NOTICE = 15_001;

    /** Responds to a {@link #HANG_NOTICE} that the receiver's disks may hang too. */
    @CarriedBy(DescribeClusterResponse.class)
    public static final int DISKS_IN_DOUBT = 15_001;

    /** Asks a broker about mirrors. */
    @CarriedBy({DescribeClusterRequest.class, DescribeClusterResponse.class})
    public static final int MIRRORS = 15_020;

    /** Asks as whom the authorizer sees the client, and which of its settings hold for it. */
    @CarriedBy({DescribeClusterRequest.class, DescribeClusterResponse.class})
    public static final int STANDING = 15_030;

    /** Asks a leader for the records that no running replica has, and gives them up. */
    @CarriedBy({DescribeClusterRequest.class, DescribeClusterResponse.class})
    public static final int GIVE_UP = 15_040;

    /** Asks a broker, or the active controller, for the clients that it has refused. */
    @CarriedBy({
        DescribeClusterRequest.class,
        DescribeClusterResponse.class,
        DescribeQuorumRequest.class,
        DescribeQuorumResponse.PartitionData.class
    })
    public static final int REFUSALS = 15_050;

    /** Asks a broker for the traffic, sizes and lags that the history of a console keeps. */
    @CarriedBy({DescribeClusterRequest.class, DescribeClusterResponse.class})
    public static final int ACTIVITY = 15_070;

    /** Asks another broker for the counts of the cluster's findings, for the metrics. */
    @CarriedBy({DescribeClusterRequest.class, DescribeClusterResponse.class})
    public static final int FINDINGS = 15_071;

    /** Asks a leader what it has delivered to a share group. */
    @CarriedBy({DescribeClusterRequest.class, DescribeClusterResponse.class})
    public static final int DELIVERIES = 15_072;

    /** Asks a broker when its topics were last written and read. */
    @CarriedBy({DescribeClusterRequest.class, DescribeClusterResponse.class})
    public static final int TOPIC_USE = 15_073;

    /** Asks a broker for its traffic by user and client id. A response to {@link #ACTIVITY} has this field too. */
    @CarriedBy({DescribeClusterRequest.class, DescribeClusterResponse.class})
    public static final int TRAFFIC_BY_USER = 15_090;

    /** Asks a broker for the teams, with their limits and their use. */
    @CarriedBy({DescribeClusterRequest.class, DescribeClusterResponse.class})
    public static final int TEAMS = 15_120;

    /** Asks a broker about its bin, and takes the steps of an undelete. */
    @CarriedBy({DescribeClusterRequest.class, DescribeClusterResponse.class})
    public static final int BIN = 15_160;

    /** Asks a broker for the traffic of its partitions, and for the leaders that it has for the sake of even traffic. */
    @CarriedBy({
        DescribeLogDirsRequest.class,
        DescribeLogDirsResponse.DescribeLogDirsResult.class,
        DescribeLogDirsResponse.DescribeLogDirsPartition.class
    })
    public static final int LEADER_LOAD = 15_000;

    /** Asks what each client has sent to a partition. */
    @CarriedBy({DescribeProducersRequest.class, DescribeProducersResponse.PartitionResponse.class})
    public static final int CLIENT_TRAFFIC = 15_000;

    /** Names the groups in the token of a client whose request is forwarded. */
    @CarriedBy(EnvelopeRequest.class)
    public static final int USER_GROUPS = 15_000;

    /** Marks the fetch of a damaged replica, which needs a right to the cluster and none to the topic. */
    @CarriedBy(FetchRequest.class)
    public static final int REPAIR = 15_000;

    /** Tells a replica how far a log is compacted, and which tombstones it has to keep. */
    @CarriedBy(FetchResponse.PartitionData.class)
    public static final int COMPACTION = 15_000;

    // Release 1.2.0 used 15_001, so that number stays free.

    /** Protects the fields of a fetch between two brokers from flipped bits. */
    @CarriedBy({FetchRequest.class, FetchResponse.class})
    public static final int CHECKSUM = 15_002;

    /** Tells a follower that the leader's log has no records between the fetch offset and the first batch. */
    @CarriedBy(FetchResponse.PartitionData.class)
    public static final int LEADING_GAP = 15_003;

    /** Lets a backup or a mirror read the records of delayed topics that are not yet due. */
    @CarriedBy({FetchRequest.class, FetchResponse.class, ListOffsetsRequest.class, ListOffsetsResponse.class})
    public static final int WAITING_RECORDS = 15_010;

    /** Tells a follower when records with old timestamps have arrived. */
    @CarriedBy(FetchResponse.PartitionData.class)
    public static final int ARRIVALS = 15_004;

    /** Tells a leader how well its follower could lead. */
    @CarriedBy(FetchResponse.PartitionData.class)
    public static final int FITNESS = 15_005;

    /** Leaves out the groups that Kafka would have deleted by now, since their offsets have been idle for so long. */
    @CarriedBy(ListGroupsRequest.class)
    public static final int NOT_ABANDONED = 15_000;

    /** Asks the coordinators if they know a transaction that is open in a partition. */
    @CarriedBy({ListTransactionsRequest.class, ListTransactionsResponse.class})
    public static final int ORPHANS = 15_000;

    /** Asks how many members a group has lost at its committed offsets. */
    @CarriedBy({
        OffsetFetchRequest.OffsetFetchRequestGroup.class,
        OffsetFetchResponse.OffsetFetchResponsePartitions.class
    })
    public static final int LOSSES = 15_000;

    /** Appends a batch only if the log ends at a given offset. */
    @CarriedBy(ProduceRequest.class)
    public static final int CONDITIONAL_APPEND = 15_000;

    /** Names the user of an HTTP port whose records a broker passes on to their leader. */
    @CarriedBy(ProduceRequest.class)
    public static final int RELAYED_USER = 15_001;

    /** Appends the batches of a backup at their own offsets. */
    @CarriedBy(ProduceRequest.PartitionProduceData.class)
    public static final int RESTORED_RANGE = 15_000;

    /** Hands the certificates of a console's user to a broker. */
    @CarriedBy(SaslAuthenticateRequest.class)
    public static final int HANDOVER = 15_000;

    /** Says that a console logs a user in over a connection with its node's certificate. */
    @CarriedBy(SaslAuthenticateRequest.class)
    public static final int BORROWED_CERTIFICATE = 15_001;

    /** Holds the log epoch of a share group's state, or the kind of a write. */
    @CarriedBy({
        ReadShareGroupStateResponse.PartitionResult.class,
        WriteShareGroupStateRequest.PartitionData.class,
        ShareSnapshotValue.class,
        ShareUpdateValue.class
    })
    public static final int SHARE_STATE = 15_000;

    /** Tells how far the logs of a partition's absent replicas may reach. */
    @CarriedBy({AlterPartitionRequest.PartitionData.class, PartitionRecord.class, PartitionChangeRecord.class})
    public static final int ABSENT_LOGS = 15_000;

    /** Asks a partition's leader to pause its appends before an election. */
    @CarriedBy({PartitionRecord.class, PartitionChangeRecord.class})
    public static final int HAND_OVER = 15_001;

    /** Names the rack of a controller that is not also a broker. */
    @CarriedBy({
        ControllerRegistrationRequest.class,
        RegisterControllerRecord.class,
        DescribeQuorumResponse.ReplicaState.class
    })
    public static final int CONTROLLER_RACK = 15_000;

    /** Names a candidate's voters. */
    @CarriedBy(VoteRequest.class)
    public static final int VOTERS = 15_000;

    private PrivateTags() {}

    /** The messages, or the structs inside them, that carry a field. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.FIELD)
    public @interface CarriedBy {
        Class<?>[] value();
    }
}
