package io.ottla.broker.api.log;

import io.ottla.broker.data.logs.LogDirReport;
import io.ottla.broker.data.logs.LogDirReports;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.peer.client.LeaderLoad;
import io.ottla.controller.access.Operation;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeLogDirsRequest;
import io.ottla.wire.message.DescribeLogDirsResponse;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsPartition;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsTopic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * DescribeLogDirs, versions 1 to 5: returns all data folders, including failed ones, with the requested partitions in
 * them. For a partition that is being moved to another folder, the new copy is listed as well. A request may
 * also ask for the {@link LeaderLoad}.
 */
public final class DescribeLogDirsHandler implements ApiHandler<DescribeLogDirsRequest, DescribeLogDirsResponse> {
    /** Earlier responses have errors only for single folders. */
    private static final int FIRST_VERSION_WITH_ERROR = 3;

    private final LogDirReports reports;

    public DescribeLogDirsHandler(LogDirReports reports) {
        this.reports = reports;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_LOG_DIRS;
    }

    @Override
    public Permit<DescribeLogDirsRequest, DescribeLogDirsResponse> permit(
            RequestContext context, DescribeLogDirsRequest request) {
        return Permit.cluster(context, Operation.DESCRIBE);
    }

    @Override
    public void handle(
            RequestContext context, DescribeLogDirsRequest request, Responder<DescribeLogDirsResponse> responder) {
        Predicate<TopicPartition> wanted = wanted(request);
        boolean withLoad = LeaderLoad.isWanted(request);
        reports.request(
                found -> responder.send(new DescribeLogDirsResponse()
                        .results(found.stream()
                                .map(dir -> result(dir, wanted, withLoad))
                                .toList())),
                responder::fail);
    }

    private static Predicate<TopicPartition> wanted(DescribeLogDirsRequest request) {
        if (request.topics() == null) {
            return partition -> true;
        }
        Set<TopicPartition> named = new HashSet<>();
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> named.add(new TopicPartition(topic.topic(), partition))));
        return named::contains;
    }

    private DescribeLogDirsResult result(LogDirReport dir, Predicate<TopicPartition> wanted, boolean withLoad) {
        DescribeLogDirsResult result = new DescribeLogDirsResult()
                .logDir(dir.path().toAbsolutePath().toString())
                .errorCode(dir.error().code())
                .totalBytes(dir.totalBytes())
                .usableBytes(dir.usableBytes())
                .isCordoned(dir.cordoned())
                .unknownTaggedFields(withLoad ? LeaderLoad.fields(reports.leaderSurplus()) : List.of());
        Map<String, DescribeLogDirsTopic> topics = new TreeMap<>();
        for (LogDirReport.Log log : dir.logs()) {
            if (wanted.test(log.partition())) {
                topics.computeIfAbsent(log.partition().topic(), name -> new DescribeLogDirsTopic().name(name))
                        .partitions()
                        .add(new DescribeLogDirsPartition()
                                .partitionIndex(log.partition().partition())
                                .partitionSize(log.sizeBytes())
                                .offsetLag(log.offsetLag())
                                .isFutureKey(log.isFuture())
                                .unknownTaggedFields(
                                        withLoad && log.leaderBytes() > 0
                                                ? LeaderLoad.fields(log.leaderBytes())
                                                : List.of()));
            }
        }
        return result.topics(new ArrayList<>(topics.values()));
    }

    @Override
    public Optional<DescribeLogDirsResponse> failure(
            RequestContext context, DescribeLogDirsRequest request, ErrorCode error) {
        return Optional.of(new DescribeLogDirsResponse()
                .errorCode(context.apiVersion() >= FIRST_VERSION_WITH_ERROR ? error.code() : ErrorCode.NONE.code())
                .results(List.of()));
    }
}
