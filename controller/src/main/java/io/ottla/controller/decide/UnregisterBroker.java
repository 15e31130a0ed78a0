package io.ottla.controller.decide;

import io.ottla.controller.balance.DrainKeys;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.UnregisterBrokerRecord;
import java.util.List;

/**
 * Controller command: removes the registration of a broker. The cordon of a drain goes with it, since the next broker
 * with this id is a new one.
 */
public record UnregisterBroker(int brokerId) implements Command<UnregisterBroker.Done> {

    /** The broker is removed. */
    public record Done() {}

    @Override
    public Decision<Done> decide(DecisionInput input) {
        BrokerRegistration broker = input.image().nodes().broker(brokerId);
        if (broker == null) {
            return Decision.reject(
                    ErrorCode.BROKER_ID_NOT_REGISTERED, "Broker ID " + brokerId + " is not currently registered");
        }
        List<VersionedRecord> records =
                new PartitionUpdates(input).brokerIsRemoved(brokerId).records();
        records.add(new VersionedRecord(
                new UnregisterBrokerRecord().brokerId(brokerId).brokerEpoch(broker.epoch()), 0));
        if (input.image().configs().ofBroker(brokerId).containsKey(DrainKeys.MARK)) {
            DrainKeys.ALL.forEach(key -> records.add(deletionOf(key)));
        }
        return Decision.of(records, new Done(), new SessionChange.Removed(brokerId));
    }

    private VersionedRecord deletionOf(String key) {
        ConfigResource broker = ConfigResource.broker(brokerId);
        return new VersionedRecord(
                new ConfigRecord()
                        .resourceType(broker.type().id())
                        .resourceName(broker.name())
                        .name(key)
                        .value(null),
                0);
    }
}
