package io.ottla.broker.testing.steer;

import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.testing.FaultPlan;
import io.ottla.broker.testing.GroupControl;
import io.ottla.broker.testing.OttlaControl;
import io.ottla.broker.testing.StoredRecord;
import io.ottla.broker.testing.TopicControl;
import io.ottla.broker.testing.call.Patience;
import io.ottla.broker.testing.call.SharedRuns;
import io.ottla.broker.testing.call.WrongArgumentException;
import io.ottla.broker.testing.fault.FaultBook;
import io.ottla.broker.testing.run.Member;
import io.ottla.wire.api.ApiKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;

/** Controls the brokers of this process. */
public final class Steering implements OttlaControl {
    private final FaultBook faults;
    private final Brokers brokers;
    private final List<SteeredBroker> steered;

    /** Resets that ran side by side would each delete everything, and slow each other until all exceed their time. */
    private final SharedRuns resets = new SharedRuns(this::emptyCluster);

    public Steering(List<? extends Member> members, FaultBook faults) {
        this.faults = faults;
        this.brokers = new Brokers(List.copyOf(members));
        this.steered = members.stream()
                .map(member -> new SteeredBroker(member, brokers))
                .toList();
    }

    @Override
    public FaultPlan on(ApiKey api) {
        return faults.on(api);
    }

    @Override
    public TopicControl topic(String name) {
        return new SteeredTopic(brokers, Objects.requireNonNull(name, "name"));
    }

    /** Like {@link TopicControl#records}, but throws an {@link IllegalStateException} if their JSON would be larger. */
    public List<StoredRecord> records(String topic, long jsonBytesMax) {
        return new SteeredTopic(brokers, topic).records(jsonBytesMax);
    }

    @Override
    public GroupControl group(String id) {
        return new SteeredGroup(brokers, Objects.requireNonNull(id, "id"));
    }

    @Override
    public SteeredBroker broker(int id) {
        return steered.stream()
                .filter(broker -> broker.id() == id)
                .findAny()
                .orElseThrow(() -> new WrongArgumentException(
                        "broker", "this process has no broker " + id + ", only " + brokerIds()));
    }

    public List<Integer> brokerIds() {
        return steered.stream().map(SteeredBroker::id).toList();
    }

    @Override
    public void expireTransaction(String transactionalId) {
        Transactions transactions = new Transactions(brokers, new Patience("the abort of " + transactionalId));
        if (!transactions.open().contains(transactionalId)) {
            throw new IllegalStateException(
                    transactionalId + " has no open transaction; one begins when its first record reaches a broker");
        }
        transactions.abort(transactionalId);
        transactions.awaitMarkers();
    }

    /** Removes all faults, and describes those that were never hit. */
    public List<String> clearFaults() {
        return faults.clear();
    }

    @Override
    public void endFaults() {
        List<String> unhit = clearFaults();
        if (!unhit.isEmpty()) {
            throw new AssertionError("no request has hit " + String.join(", nor ", unhit)
                    + ". Wait for it by awaitHit(), or remove() a fault that need not be hit");
        }
    }

    @Override
    public void reset() {
        clearFaults();
        resets.run();
    }

    private void emptyCluster() {
        Map<SteeredBroker, Future<?>> returns = new LinkedHashMap<>();
        steered.forEach(broker -> returns.put(broker, broker.beginReturn()));
        returns.forEach(SteeredBroker::awaitReturn);

        Patience patience = new Patience("the reset");
        Transactions transactions = new Transactions(brokers, patience);
        transactions.open().forEach(transactions::abort);
        transactions.awaitMarkers();
        Subjects subjects = new Subjects(brokers, patience);
        // The records go first. Otherwise, a consumer without offsets could read them again.
        new Replicas(brokers, patience)
                .deleteRecords(brokers.image().topics().all().stream()
                        .filter(topic -> !InternalTopics.contains(topic.name()) && !subjects.areStoredIn(topic.name()))
                        .flatMap(topic -> brokers.partitionsOf(topic.name()).stream())
                        .toList());
        patience.until(() -> SteeredGroup.clearAll(brokers));
        subjects.clear();
    }

    /** Ends the control's threads. The brokers go on. */
    public void end() {
        steered.forEach(SteeredBroker::close);
    }
}
