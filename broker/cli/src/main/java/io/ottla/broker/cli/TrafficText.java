package io.ottla.broker.cli;

import io.ottla.broker.metrics.traffic.TrafficAmount;
import io.ottla.broker.status.hot.ClusterTraffic;
import io.ottla.broker.status.traffic.TrafficAccounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Puts the traffic of users and clients into lines, for {@code ottla hot}. */
final class TrafficText {
    private static final String ROW = "  %11s %11s %10s %14s  %s";

    private TrafficText() {}

    static List<String> lines(ClusterTraffic traffic) {
        List<String> lines = new ArrayList<>();
        lines.add("Traffic by user and client, in the last " + TrafficAccounts.RECENT_MS / 1_000 + " s");
        lines.add(ROW.formatted("bytes in/s", "bytes out/s", "requests/s", "throttled ms/s", "")
                .stripTrailing());
        for (ClusterTraffic.User user : traffic.users()) {
            lines.add(row(user.rates(), "user " + quoted(user.name())));
            user.clients().forEach(client -> lines.add(row(client.rates(), "  client " + quoted(client.clientId()))));
            if (!user.clients().isEmpty() && user.otherClients().requests() > 0) {
                lines.add(row(user.otherClients(), "  other clients"));
            }
        }
        if (traffic.otherUsers().requests() > 0) {
            lines.add(row(traffic.otherUsers(), "other users"));
        }
        if (!traffic.hasAllUsers()) {
            lines.add("  You see only your own traffic. That of all users needs Describe on the cluster.");
        }
        if (!traffic.missingBrokers().isEmpty()) {
            lines.add(
                    "  These brokers are left out, since they do not respond or lack ottla.traffic.accounting.enable=true: "
                            + traffic.missingBrokers().stream()
                                    .map(String::valueOf)
                                    .collect(Collectors.joining(", ")));
        }
        return lines;
    }

    private static String quoted(String name) {
        return '"' + name.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private static String row(TrafficAmount rates, String subject) {
        return ROW.formatted(
                number(rates.receivedBytes()),
                number(rates.sentBytes()),
                number(rates.requests()),
                number(rates.throttledMs()),
                subject);
    }

    private static String number(double rate) {
        if (rate == 0) {
            return "-";
        }
        return rate < 1 ? "<1" : String.format(Locale.ROOT, "%,d", Math.round(rate));
    }
}
