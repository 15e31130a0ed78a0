package io.ottla.broker.status.survey;

import io.ottla.broker.api.sign.RefusalsField;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Signs;
import io.ottla.broker.api.sign.SignsField;
import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.coordinator.group.offset.Losses;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.OpenBroker;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Transactions;
import io.ottla.broker.refusal.Tally;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Folder;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.ClusterState.Transaction;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.Silence;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsTopic;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Asks one broker about itself, and keeps the answers that it gets before a failure. Used by one thread at a time. */
final class BrokerVisit {
    /** A request about more groups would keep other clients of their coordinators waiting. */
    private static final int GROUPS_OF_REQUEST = 100;

    private static final List<RawTaggedField> FAULTS = List.of(SignsField.WANTED.getFirst(), RefusalsField.question());

    private final Entry.Member member;
    private final Identities identities;
    private final StoredLogs stored;
    private final ClientClock clock;
    private final Consumer<Gap> gaps;

    private final List<Folder> folders = new ArrayList<>();
    private final List<Transaction> transactions = new ArrayList<>();
    private final List<Commits> groups = new ArrayList<>();
    private final Map<String, GroupMembers.Group> members = new HashMap<>();
    private PeerAddress reachedAt;
    private boolean hasAnswered;
    private List<Sign> signs = List.of();
    private List<Tally> refusals = List.of();
    private boolean withholdsSigns;
    private boolean isCordoned;
    private Optional<Silence> silence = Optional.empty();

    BrokerVisit(Entry.Member member, Identities identities, StoredLogs stored, ClientClock clock, Consumer<Gap> gaps) {
        this.stored = stored;
        this.identities = identities;
        this.reachedAt = member.address();
        this.member = member;
        this.clock = clock;
        this.gaps = gaps;
    }

    /**
     * A fenced broker is asked too: the way in which it fails tells why it is fenced. The broker at which the survey
     * began is asked there if its advertised address fails, as behind a forwarded port.
     */
    BrokerVisit run(Survey.Purpose purpose) {
        PeerAddress entry = identities.entry().address();
        silence = ask(member.address(), purpose);
        if (hasAnswered || entry.isAt(member.address()) || !identities.isEntry(member.id())) {
            return this;
        }
        if (ask(entry, purpose).isEmpty()) {
            reachedAt = entry;
            silence = silence.map(advertised -> advertised.butAnswersAt(entry.toString()));
        }
        return this;
    }

    /** Returns empty if the broker has answered. */
    private Optional<Silence> ask(PeerAddress address, Survey.Purpose purpose) {
        boolean hasToldSigns = false;
        try (OpenBroker broker = identities.dialer().connect(address)) {
            if (!identities.mayBe(member.id(), broker)) {
                return Optional.of(Silence.ofStranger(identities.nameAt(address)));
            }
            hasAnswered = true;
            List<RawTaggedField> faults = Nodes.ownFields(broker, FAULTS);
            refusals = RefusalsField.in(faults);
            Optional<List<Sign>> told = SignsField.in(faults);
            hasToldSigns = told.isPresent();
            signs = told.orElseGet(() -> signsOf(broker));
            if (!member.isFenced()) {
                withholdsSigns = readFolders(broker) && told.isEmpty();
                if (purpose != Survey.Purpose.STOP) {
                    readClients(broker, purpose);
                }
            }
        } catch (IOException | MalformedMessage e) {
            // A broker with signs tells of a disk that hangs. So a late answer after them shows only that it is busy.
            if (e instanceof SocketTimeoutException && hasToldSigns && purpose != Survey.Purpose.STOP) {
                noteGap(Gap.Part.GROUPS, "log directories, groups and transactions", "it is busy, or a disk is slow");
            } else {
                return Optional.of(Silence.of(e));
            }
        }
        return Optional.empty();
    }

    /** Any broker shows the certificate of this listener. */
    private List<Sign> signsOf(OpenBroker broker) {
        return broker
                .certificate()
                .flatMap(shown -> Signs.ofCertificate(member.address().toString(), shown, clock.nowMs()))
                .stream()
                .toList();
    }

    /** Returns false if the user may not describe the cluster. */
    private boolean readFolders(OpenBroker broker) throws IOException {
        var reply = Nodes.folders(broker, BrokerCalls.ANY, null);
        if (reply.isForbidden()) {
            gaps.accept(Survey.CLUSTER_REFUSED);
            return false;
        }
        List<DescribeLogDirsResult> described = reply.orThrow(Reply::reason);
        isCordoned = described.stream().allMatch(one -> one.isCordoned() || one.errorCode() != ErrorCode.NONE.code());
        for (DescribeLogDirsResult folder : described) {
            folder.topics().forEach(this::noteStored);
            String largest = folder.topics().stream()
                    .max(Comparator.comparingLong(BrokerVisit::sizeOf))
                    .map(DescribeLogDirsTopic::name)
                    .orElse("");
            boolean isOnline = folder.errorCode() == ErrorCode.NONE.code();
            long logBytes =
                    folder.topics().stream().mapToLong(BrokerVisit::sizeOf).sum();
            folders.add(new Folder(
                    folder.logDir(), isOnline, folder.totalBytes(), folder.usableBytes(), largest, logBytes));
        }
        return true;
    }

    private void noteStored(DescribeLogDirsTopic topic) {
        topic.partitions().stream()
                .filter(log -> !log.isFutureKey())
                .forEach(log -> stored.add(member.id(), topic.name(), log.partitionIndex(), log.partitionSize()));
    }

    private static long sizeOf(DescribeLogDirsTopic topic) {
        return topic.partitions().stream().mapToLong(log -> log.partitionSize()).sum();
    }

    /** Coordinators may wait for other brokers. So a failure here is a gap, and no fault of this broker. */
    private void readClients(OpenBroker broker, Survey.Purpose purpose) {
        try {
            readTransactions(broker);
            if (purpose == Survey.Purpose.STATUS) {
                readGroups(broker);
            }
        } catch (IOException | MalformedMessage e) {
            noteGap(Gap.Part.GROUPS, "groups and transactions", e.getMessage());
        }
    }

    private void noteGap(Gap.Part part, String things, String reason) {
        gaps.accept(new Gap(part, "some " + things + " of broker " + member.id() + ": " + reason));
    }

    private void readTransactions(OpenBroker broker) throws IOException {
        Reply<List<Transactions.Open>> open = Transactions.open(broker, BrokerCalls.ANY);
        if (!open.isOk()) {
            noteGap(Gap.Part.TRANSACTIONS, "transactions", open.reason());
        }
        for (Transactions.Open one : open.value()) {
            transactions.add(new Transaction(one.id(), Math.max(0, clock.nowMs() - one.startMs()), one.isEnding()));
        }
    }

    /** Share groups come last, so the others stay if their offsets are late. */
    private void readGroups(OpenBroker broker) throws IOException {
        Reply<List<Groups.Listed>> listed =
                Groups.in(broker.ask(BrokerCalls.ANY, Groups.notAbandoned(), ListGroupsResponse.class));
        if (!listed.isOk()) {
            noteGap(Gap.Part.GROUPS, "groups", listed.reason());
        }
        Set<String> hidden = broker.rights().hiddenGroups(listed.value());
        Reply<List<GroupOffsets.Row>> refusal = Reply.of(List.of(), ErrorCode.GROUP_AUTHORIZATION_FAILED.code(), null);
        add(listed.value(), hidden.stream().collect(Collectors.toMap(id -> id, id -> refusal)));
        var byIsShare = listed.value().stream()
                .filter(group -> !hidden.contains(group.id()))
                .collect(Collectors.partitioningBy(Groups.Listed::isShare));
        for (List<Groups.Listed> some : Parts.ofAtMost(GROUPS_OF_REQUEST, byIsShare.get(false))) {
            readMembers(broker, some);
            var request = GroupOffsets.commits(ids(some), Losses.WANTED);
            add(some, GroupOffsets.in(broker.ask(BrokerCalls.ANY, request, OffsetFetchResponse.class)));
        }
        for (List<Groups.Listed> some : Parts.ofAtMost(GROUPS_OF_REQUEST, byIsShare.get(true))) {
            readMembers(broker, some);
            var request = GroupOffsets.starts(ids(some));
            add(some, GroupOffsets.in(broker.ask(BrokerCalls.ANY, request, DescribeShareGroupOffsetsResponse.class)));
        }
    }

    private void readMembers(OpenBroker broker, List<Groups.Listed> some) throws IOException {
        var asked =
                new GroupMembers(broker, BrokerCalls.ANY, ConsumerMetadata::assignment, ConsumerMetadata::subscription);
        var byType =
                some.stream().filter(group -> !group.isEmpty()).collect(Collectors.groupingBy(Groups.Listed::type));
        for (var ofType : byType.entrySet()) {
            for (Reply<GroupMembers.Group> reply : asked.describe(ofType.getKey(), ids(ofType.getValue()))) {
                if (reply.isOk()) {
                    members.put(reply.value().id(), reply.value());
                } else if (reply.error() == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
                    gaps.accept(new Gap(
                            Gap.Part.GROUPS, "the members of some groups. They need Describe on the group's topics."));
                }
            }
        }
    }

    private static List<String> ids(List<Groups.Listed> groups) {
        return groups.stream().map(Groups.Listed::id).toList();
    }

    private void add(List<Groups.Listed> asked, Map<String, Reply<List<GroupOffsets.Row>>> answers) {
        for (Groups.Listed group : asked) {
            Reply<List<GroupOffsets.Row>> reply = answers.get(group.id());
            // A group may have been deleted since it was listed.
            if (reply == null || reply.error() == ErrorCode.GROUP_ID_NOT_FOUND) {
                continue;
            }
            if (reply.isForbidden()) {
                gaps.accept(new Gap(Gap.Part.GROUPS, "the lag of some groups. It needs Describe on the group."));
            } else if (!reply.isOk()) {
                noteGap(Gap.Part.GROUPS, "groups", reply.error().text());
            }
            groups.add(new Commits(group, reply.value(), Optional.ofNullable(members.remove(group.id()))));
        }
    }

    /** The broker, with the address at which it has answered. */
    Entry.Member member() {
        return new Entry.Member(member.id(), reachedAt, member.isFenced(), member.rack());
    }

    Broker broker() {
        boolean isSilent = silence.filter(one -> one.answersAt().isEmpty()).isPresent();
        Presence answering = isSilent ? Presence.SILENT : Presence.RUNNING;
        Presence presence = member.isFenced() ? Presence.DOWN : answering;
        return new Broker(
                member.id(),
                member.address().toString(),
                presence,
                silence,
                List.copyOf(folders),
                signs,
                member.rack(),
                isCordoned,
                refusals);
    }

    /** True if the broker tells no signs although the user has the right. It is Kafka then, or an earlier release. */
    boolean withholdsSigns() {
        return withholdsSigns;
    }

    List<Transaction> transactions() {
        return transactions;
    }

    List<Commits> groups() {
        return groups;
    }
}
