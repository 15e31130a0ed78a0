package io.ottla.broker.mirror.copy;

import io.ottla.broker.mirror.source.SourceCluster;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Asks the source who leads each partition, and hands the partition to the fetcher for that broker. Owned by a shard. */
final class SourceLeaders {
    /** A broker that was cut off from its cluster answers without errors, so all leaders are looked up now and then. */
    private static final int REFRESH_MS = 10_000;

    private final SourceCluster source;
    private final ShardCopier copier;
    private final ShardTurn turn;
    private final Map<PeerAddress, SourceFetcher> fetchers = new HashMap<>();
    private final Set<Copy> wanted = new LinkedHashSet<>();
    private boolean isAsking;
    private long refreshedMs;

    /** The place of the next address to ask. It moves on when an answer was of no use to some partition. */
    private int place;

    SourceLeaders(SourceCluster source, ShardCopier copier, ShardTurn turn) {
        this.source = source;
        this.copier = copier;
        this.turn = turn;
        this.refreshedMs = turn.steadyMs();
    }

    void find(Copy copy) {
        if (wanted.isEmpty()) {
            turn.atEndOfBurst(_ -> ask());
        }
        wanted.add(copy);
    }

    void refreshIfDue() {
        if (turn.steadyMs() - refreshedMs >= REFRESH_MS) {
            refreshedMs = turn.steadyMs();
            place++;
            fetchers.values().removeIf(SourceFetcher::isIdle);
            copier.all().stream().filter(copy -> copy.fetcher != null).forEach(this::find);
        }
    }

    private void ask() {
        wanted.removeIf(copy -> !copier.isActive(copy));
        if (isAsking || wanted.isEmpty()) {
            return;
        }
        isAsking = true;
        List<Copy> copies = List.copyOf(wanted);
        wanted.clear();
        MetadataRequest request = new MetadataRequest()
                .allowAutoTopicCreation(false)
                .topics(copies.stream()
                        .map(copy -> copy.name().topic())
                        .distinct()
                        .map(name -> new MetadataRequest.MetadataRequestTopic().name(name))
                        .toList());
        List<PeerAddress> addresses = source.anyOf();
        PeerAddress address = addresses.get(Math.floorMod(place, addresses.size()));
        var call = new PeerCall<>(
                ApiKey.METADATA,
                ApiKey.METADATA.versions(),
                version -> request,
                MetadataResponse::read,
                SourceCluster.TIMEOUT_MS);
        copier.call(address, call, outcome -> {
            isAsking = false;
            answered(copies.stream().filter(copier::isActive).toList(), address, outcome);
            ask();
        });
    }

    private void answered(List<Copy> copies, PeerAddress address, Outcome<MetadataResponse> outcome) {
        Function<Copy, Optional<Setback>> routing = outcome instanceof Outcome.Answered<MetadataResponse> answer
                ? new Answer(address, answer.response())::route
                : copy -> Setback.fault(SourceCluster.describe(address, outcome));
        boolean wasOfUse = true;
        for (Copy copy : copies) {
            wasOfUse &= !copy.hasFailedAgain();
            Optional<Setback> setback = routing.apply(copy);
            wasOfUse &= setback.isEmpty();
            // A partition that is being fetched learns of a fault from its own leader.
            setback.filter(found -> copy.fetcher == null || found instanceof Setback.Stop)
                    .ifPresent(found -> copier.setBack(copy, found));
        }
        place += wasOfUse ? 0 : 1;
    }

    private final class Answer {
        private final PeerAddress address;
        private final MetadataResponse metadata;
        private final Map<String, MetadataResponse.MetadataResponseTopic> topics = new HashMap<>();
        private final Map<TopicPartition, MetadataResponse.MetadataResponsePartition> partitions;
        private boolean areBrokersKnown;

        Answer(PeerAddress address, MetadataResponse metadata) {
            this.address = address;
            this.metadata = metadata;
            this.partitions = Topics.partitions(metadata);
            metadata.topics().forEach(topic -> topics.put(topic.name(), topic));
        }

        Optional<Setback> route(Copy copy) {
            if (!copy.source.clusterId().equals(metadata.clusterId())) {
                return Setback.fault(
                        SourceCluster.describeStranger(address, metadata.clusterId(), copy.source.clusterId()));
            }
            if (!areBrokersKnown) {
                areBrokersKnown = true;
                source.learn(metadata);
            }
            var topic = topics.get(copy.name().topic());
            ErrorCode error =
                    topic == null ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.forCode(topic.errorCode());
            if (error != ErrorCode.NONE) {
                return Setback.fault(
                        error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                                ? "the source lacks the topic"
                                : "the source responds with " + error);
            }
            if (!topic.topicId().isZero()
                    && !copy.source.topicId().isZero()
                    && !topic.topicId().equals(copy.source.topicId())) {
                return copy.doubt("the source's topic has the id " + topic.topicId() + " now", turn.steadyMs());
            }
            var partition = partitions.get(copy.name());
            Optional<PeerAddress> leader =
                    partition == null ? Optional.empty() : source.addressOf(partition.leaderId());
            leader.ifPresent(found -> assign(copy, found, partition.leaderEpoch()));
            return leader.isPresent() ? Optional.empty() : Setback.fault("the partition has no leader at the source");
        }

        private void assign(Copy copy, PeerAddress leader, int leaderEpoch) {
            if (copy.fetcher == null) {
                copy.sourceEpoch = leaderEpoch;
                fetchers.computeIfAbsent(leader, any -> new SourceFetcher(leader, copier, turn))
                        .add(copy);
            } else if (leaderEpoch > copy.sourceEpoch
                    || (leaderEpoch == copy.sourceEpoch && !leader.equals(copy.fetcher.address))) {
                copier.setBack(copy, new Setback.Fault("the partition has a new leader at the source"));
            }
        }
    }
}
