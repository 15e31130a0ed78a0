package io.ottla.broker.cli.mirror;

import io.ottla.broker.mirror.report.MirrorField;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.GapLines;
import io.ottla.broker.mirror.transfer.stock.Stock;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Tells what a promotion takes along and what it leaves behind, and refuses to leave what applications may need. */
final class Stocktaking {
    /** A source that takes longer counts as out of reach. */
    private static final long PATIENCE_MS = 15_000;

    private final MirrorCluster cluster;
    private final Promotion.Order order;
    private final Consumer<String> say;
    private final long begunMs;
    private Stock told = Stock.NONE;
    private List<String> remarks = List.of();

    Stocktaking(MirrorCluster cluster, Promotion.Order order, Consumer<String> say) {
        this.cluster = cluster;
        this.order = order;
        this.say = say;
        this.begunMs = cluster.clock().steadyMs();
    }

    /** Lets the brokers take stock, and waits for it. If they cannot, the survey has their last one. */
    Survey awaitFresh() throws IOException, InterruptedException {
        while (true) {
            long askedMs = cluster.clock().steadyMs();
            Survey survey = cluster.survey(MirrorField.Extras.renewing(order.source()));
            if (isFresh(survey, askedMs) || takesNone(survey) || isCutOff(survey) || askedMs - begunMs >= PATIENCE_MS) {
                return survey;
            }
            cluster.clock().sleep(MirrorCluster.POLL_MS);
        }
    }

    /**
     * True if the stock was taken while this command ran. An older one may have gaps that were closed since.
     *
     * @param askedMs the time before the survey
     */
    boolean isFresh(Survey survey, long askedMs) {
        return stockIn(survey).isWithin(askedMs - begunMs);
    }

    private boolean isCutOff(Survey survey) {
        return survey.keeper(order.source())
                .filter(keeper -> !keeper.problems().isEmpty() && keeper.roundAgeMs() > PATIENCE_MS)
                .isPresent();
    }

    private boolean takesNone(Survey survey) {
        return survey.keeper(order.source())
                .filter(keeper -> keeper.stock().isEmpty())
                .isPresent();
    }

    private Stock stockIn(Survey survey) {
        Stock stock = survey.stock(order.source()).orElse(Stock.NONE);
        return order.isWhole() ? stock : stock.about(order.topics());
    }

    private List<Gap> unaccepted(Stock stock) {
        return stock.gaps().stream()
                .filter(gap -> !gap.isAmong(order.accepted()))
                .toList();
    }

    /**
     * Tells the stock and refuses, if it has a gap that is not accepted.
     *
     * @param state a sentence on what the refusal leaves behind
     */
    void check(Survey survey, List<MirrorCluster.Topic> topics, String state) throws LastingException {
        List<Gap> gaps = unaccepted(stockIn(survey));
        if (!gaps.isEmpty()) {
            tell(survey, topics);
            throw GapLines.refusal(gaps, state);
        }
    }

    /**
     * Refuses if a partition has stopped, or has lost its topic at the source. A planned promotion could not end.
     *
     * @param survey has a fresh stock, so the source itself is within reach
     */
    void checkCopying(Survey survey, Set<String> topics) throws LastingException {
        Set<String> followed = Set.copyOf(stockIn(survey).topics());
        for (PartitionReport report : survey.partitions().values()) {
            String topic = report.partition().topic();
            boolean isStopped = !report.stopped().isEmpty();
            if (topics.contains(topic) && report.trouble().isPresent() && (isStopped || !followed.contains(topic))) {
                say.accept("Delete the topic " + topic + " here, and it is copied anew if the source has it. "
                        + Readiness.adviceToKeep(order.source(), topic));
                throw new LastingException(report.partition() + (isStopped ? " has " : " is not copied: ")
                        + report.trouble().orElseThrow() + ". Nothing was changed. Follow the advice above");
            }
        }
    }

    void tell(Survey survey, List<MirrorCluster.Topic> topics) {
        if (tellArrived(survey, topics)) {
            GapLines.OF_MIRROR.all(told.gaps(), order.accepted()).forEach(say);
        }
    }

    /** Tells the last stock, for a promotion that cannot wait for anything. */
    void tellLast(Survey survey, List<MirrorCluster.Topic> topics) {
        if (tellArrived(survey, topics)) {
            GapLines.OF_MIRROR.givenUp("Missing", told.gaps()).forEach(say);
        }
    }

    /** Returns false if there is no stock. */
    private boolean tellArrived(Survey survey, List<MirrorCluster.Topic> topics) {
        told = stockIn(survey);
        remarks = remarksOn(survey, topics);
        boolean isTaken = told.ageMs() >= 0;
        if (!isTaken) {
            say.accept("It is unknown what stays behind: "
                    + (takesNone(survey)
                            ? "the broker that copies the offsets is too old to take an inventory, or the user lacks AlterConfigs on the cluster."
                            : "the present broker has not been able to take an inventory at the source."));
        } else if (isFresh(survey, cluster.clock().steadyMs())) {
            say.accept(StockLines.arrived(topics, told));
        } else {
            say.accept(
                    "The last inventory is " + Words.span(told.ageMs()) + " old. " + StockLines.arrived(topics, told));
        }
        GapLines.OF_MIRROR.notes(remarks).forEach(say);
        return isTaken;
    }

    private List<String> remarksOn(Survey survey, List<MirrorCluster.Topic> topics) {
        Map<String, List<PartitionReport>> reports = survey.partitions().values().stream()
                .collect(Collectors.groupingBy(one -> one.partition().topic()));
        List<String> all = new ArrayList<>();
        topics.forEach(
                topic -> all.addAll(StockLines.remarksOn(topic.name(), reports.getOrDefault(topic.name(), List.of()))));
        told.remarks().forEach(remark -> all.add(remark.text()));
        return all;
    }

    /** Adds the stock that was last told. */
    JsonObject addTo(JsonObject json) {
        return json.putTexts(
                        "groups", told.groups().stream().map(Stock.Entry::text).toList())
                .put("missing", told.gaps(), Gap::toJson)
                .putTexts("notes", remarks);
    }
}
