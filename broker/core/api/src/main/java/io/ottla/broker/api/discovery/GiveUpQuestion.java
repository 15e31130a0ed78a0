package io.ottla.broker.api.discovery;

import io.ottla.broker.data.repair.HoleReport;
import io.ottla.broker.data.repair.Repairs;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.controller.access.Operation;
import io.ottla.wire.io.RawTaggedField;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Answers {@code ottla give-up}. It needs {@code Alter} on the cluster, as an unclean election does.
 *
 * @param repairs empty if no other node can join this one
 */
public record GiveUpQuestion(Supplier<Optional<Repairs>> repairs) implements OwnQuestion {
    /** The leader compares each range with each hole, on its shard. */
    public static final int RANGES_MAX = 1_000;

    static final String NO_REPAIRS =
            "a node without a controller listener does not repair its logs. Start it once with such a listener, as"
                    + " docs/recovery.md#on-a-single-node-without-a-controller-listener describes, or let consumers seek past"
                    + " the offsets that 'ottla status' names";

    @Override
    public boolean isIn(List<RawTaggedField> ofRequest) {
        return GiveUpField.isIn(ofRequest);
    }

    @Override
    public CompletableFuture<List<RawTaggedField>> answer(List<RawTaggedField> ofRequest, Access access) {
        CompletableFuture<HoleReport> report = new CompletableFuture<>();
        boolean isAllowed = access.may(Operation.ALTER);
        Optional<GiveUpField.Request> request = isAllowed ? GiveUpField.requestIn(ofRequest) : Optional.empty();
        Optional<Repairs> running = repairs.get();
        if (!isAllowed) {
            report.complete(HoleReport.refused("you lack the right Alter on the cluster", false));
        } else if (request.isEmpty() || request.get().wanted().size() > RANGES_MAX) {
            report.complete(HoleReport.refused("the broker cannot read the request", false));
        } else if (running.isEmpty()) {
            report.complete(HoleReport.refused(NO_REPAIRS, false));
        } else {
            running.get().giveUp(request.get().partition(), request.get().wanted(), report::complete);
        }
        return report.thenApply(done -> List.of(GiveUpField.of(done)));
    }
}
