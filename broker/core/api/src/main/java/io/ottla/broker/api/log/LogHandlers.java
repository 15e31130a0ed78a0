package io.ottla.broker.api.log;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.net.dispatch.ApiHandler;
import java.util.List;

/** The handlers of the APIs that inspect, trim and move this broker's logs. */
public final class LogHandlers {
    private LogHandlers() {}

    public static List<ApiHandler<?, ?>> of(PartitionService service) {
        Partitions partitions = service.partitions();
        return List.of(
                new ListOffsetsHandler(partitions),
                new OffsetForLeaderEpochHandler(partitions),
                new DeleteRecordsHandler(partitions, service.logStarts()),
                new DescribeLogDirsHandler(service.reports()),
                new AlterReplicaLogDirsHandler(service.moves()),
                new DescribeProducersHandler(partitions));
    }
}
