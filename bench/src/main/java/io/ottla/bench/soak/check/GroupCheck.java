package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.OffsetStored;
import io.ottla.bench.soak.history.Event.Positioned;
import io.ottla.bench.soak.history.Event.Read;
import io.ottla.bench.soak.history.Event.Resuming;
import java.util.HashMap;
import java.util.Map;

/** A group resumes at or after its last confirmed offset, and at or before the first record that it has not read. */
final class GroupCheck implements Check {
    private record Key(String name, String log) {}

    private record Mark(long offset, long line) {}

    private record Question(String group, Mark confirmed, long line) {}

    private static final Mark START = new Mark(0, 0);

    private final Facts facts;
    private final Findings findings;

    // By group and log.
    private final Map<Key, Mark> confirmed = new HashMap<>();
    private final Map<Key, Mark> readUpTo = new HashMap<>();

    // By client and log.
    private final Map<Key, Question> questions = new HashMap<>();

    GroupCheck(Facts facts, Findings findings) {
        this.facts = facts;
        this.findings = findings;
    }

    @Override
    public void see(Entry entry) {
        Event event = entry.event();
        if (event instanceof OffsetStored stored) {
            confirmed.put(new Key(stored.group(), stored.log()), new Mark(stored.offset(), entry.line()));
        } else if (event instanceof Resuming member) {
            Mark last = confirmed.getOrDefault(new Key(member.group(), member.log()), START);
            questions.put(new Key(member.client(), member.log()), new Question(member.group(), last, entry.line()));
        } else if (event instanceof Positioned at) {
            Question question = questions.get(new Key(at.client(), at.log()));
            if (question != null) {
                checkAnswer(question, at, entry.line());
            }
        } else if (event instanceof Read read) {
            Question question = questions.get(new Key(read.client(), read.log()));
            if (question != null) {
                advance(
                        new Key(question.group(), read.log()),
                        new Mark(read.offsets().getLast() + 1, entry.line()));
            }
        }
    }

    private void advance(Key group, Mark mark) {
        readUpTo.merge(group, mark, (old, next) -> next.offset() > old.offset() ? next : old);
    }

    private void checkAnswer(Question question, Positioned at, long line) {
        String resumes = "group " + question.group() + " resumes " + at.log() + " at offset " + at.offset();
        Mark last = question.confirmed();
        if (at.offset() < last.offset() && !facts.isInDoubt(question.group(), at.log(), at.offset())) {
            String text = resumes + ", after a commit of " + last.offset();
            findings.add(Anomaly.Kind.OFFSET_GOES_BACK, text, last.line(), question.line(), line);
        }
        Key group = new Key(question.group(), at.log());
        Mark read = readUpTo.getOrDefault(group, START);
        facts.owed(at.log(), read.offset(), at.offset())
                .findFirst()
                .ifPresent(write -> findings.add(
                        Anomaly.Kind.GROUP_SKIPS,
                        resumes + ", and has not read " + write,
                        write.placedLine,
                        read.line(),
                        line));
        advance(group, new Mark(at.offset(), line));
    }
}
