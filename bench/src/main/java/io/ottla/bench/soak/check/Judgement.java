package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.History;
import java.util.List;

/** The result of all checks. */
public record Judgement(Findings findings, List<Trend> trends) {
    /** Replays the history twice. */
    public static Judgement of(History history) {
        Findings findings = new Findings();
        Facts facts = new Facts(findings);
        history.replay(facts::learn);
        GrowthCheck growth = new GrowthCheck(findings);
        // LogCheck finishes first, so that the others leave out the records that the logs have lost.
        List<Check> checks = List.of(
                new LogCheck(facts, findings),
                new GroupCheck(facts, findings),
                new CopyCheck(facts, findings),
                new KeyCheck(facts, findings),
                new ShareCheck(facts, findings),
                new KeyOrderCheck(facts, findings),
                new SchemaCheck(findings),
                new BackupCheck(facts, findings),
                new ProgressCheck(facts, findings),
                growth);
        history.replay(entry -> checks.forEach(check -> check.see(entry)));
        checks.forEach(Check::finish);
        return new Judgement(findings, growth.trends());
    }

    public boolean hasPassed() {
        return findings.counts().isEmpty();
    }
}
