package io.ottla.broker.mirror.transfer.stock;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Collects a {@link Stock} during one round. For one thread. */
public final class Findings {
    private final List<Stock.Entry> groups = new ArrayList<>();
    private final List<Stock.Entry> configuredGroups = new ArrayList<>();
    private final List<Gap> gaps = new ArrayList<>();
    private final List<Stock.Entry> remarks = new ArrayList<>();
    private int acls;
    private boolean isInDoubt;

    public void offsetsArrived(String group, Collection<String> topics) {
        groups.add(new Stock.Entry(group, List.copyOf(topics)));
    }

    public void settingsArrived(String group, Collection<String> topics) {
        configuredGroups.add(new Stock.Entry(group, Concerned.of(topics)));
    }

    public void aclsArrived(int count) {
        acls = count;
    }

    public void lack(Gap gap) {
        gaps.add(gap);
    }

    public void remark(Collection<String> topics, String sentence) {
        remarks.add(new Stock.Entry(sentence, Concerned.of(topics)));
    }

    /** Notes that a question has got no answer, but may get one later. The round then yields no stock. */
    public void doubt() {
        isInDoubt = true;
    }

    public List<Gap> gaps() {
        return List.copyOf(gaps);
    }

    public Optional<Stock> toStock(List<String> topics) {
        return isInDoubt
                ? Optional.empty()
                : Optional.of(new Stock(
                        0,
                        topics,
                        List.copyOf(groups),
                        List.copyOf(configuredGroups),
                        acls,
                        gaps(),
                        List.copyOf(remarks)));
    }
}
